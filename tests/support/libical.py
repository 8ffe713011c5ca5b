"""Reads a JSON list of calendars with libical, and prints the errors and the dates that it finds in each."""

import json
import sys

import gi

gi.require_version("ICalGLib", "3.0")
from gi.repository import ICalGLib as ical

Kind = ical.PropertyKind


def parts(parent, kind):
    found = [parent.get_first_component(kind)]
    while found[-1]:
        found.append(parent.get_next_component(kind))
    return found[:-1]


def properties(component, kind):
    found = [component.get_first_property(kind)]
    while found[-1]:
        found.append(component.get_next_property(kind))
    return found[:-1]


def errors(component):
    own = [error.get_xlicerror() for error in properties(component, Kind.XLICERROR_PROPERTY)]
    return own + [error for part in parts(component, ical.ComponentKind.ANY_COMPONENT) for error in errors(part)]


def dates(calendar):
    def seconds(prop, time=None):
        """Only the file's own definition of a zone counts."""
        tzid = prop.get_parameter_as_string("TZID")
        zone = calendar.get_timezone(tzid) if tzid else ical.Timezone.get_utc_timezone()
        assert zone, f"{tzid} is not defined"
        return (time or ical.Time.new_from_string(prop.get_value_as_string())).as_timet_with_zone(zone)

    def line(event, start=None):
        begins, ends = (seconds(event.get_first_property(kind)) for kind in (Kind.DTSTART_PROPERTY, Kind.DTEND_PROPERTY))
        start = start or begins
        return [start, start + ends - begins, event.get_summary() or "", event.get_location() or ""]

    events = parts(calendar, ical.ComponentKind.VEVENT_COMPONENT)
    replaced = [(event, event.get_first_property(Kind.RECURRENCEID_PROPERTY)) for event in events]
    changed = {seconds(of): event for event, of in replaced if of}
    for event, of in replaced:
        if of or event.get_status() == ical.PropertyStatus.CANCELLED:
            continue
        rule = event.get_first_property(Kind.RRULE_PROPERTY)
        if not rule:
            yield line(event)
            continue
        first = event.get_first_property(Kind.DTSTART_PROPERTY)
        left_out = {seconds(date) for date in properties(event, Kind.EXDATE_PROPERTY)}
        times = ical.RecurIterator.new(rule.get_rrule(), ical.Time.new_from_string(first.get_value_as_string()))
        while (time := times.next()) and not time.is_null_time():
            start = seconds(first, time)
            if start not in left_out:
                yield line(changed[start]) if start in changed else line(event, start)


def read(text):
    calendar = ical.Parser.parse_string(text)
    ical.restriction_check(calendar)
    return {"errors": errors(calendar), "dates": list(dates(calendar))}


json.dump([read(text) for text in json.load(sys.stdin)], sys.stdout)
