# SPDX-License-Identifier: LGPL-2.1-or-later
"""Convert the configuration of another monitor for "quctl config apply --replace".

The result goes to standard output. Standard error lists what was not carried over.
With --add, the result is added to the cluster instead.
"""

import argparse
import dataclasses
import gc
import json
import pathlib
import sys

from . import addition, blackbox, cluster, csv_list, databases, files, gatus, intact, kuma, pages, qu, upptime
from .notices import MALFORMED
from .plan import plan_of
from .result import Result
from .review import review
from .source import Skip, Unreadable
from .validation import validate

CONVERTERS = {"qu": qu.convert, "uptime-kuma": kuma.convert, "gatus": gatus.convert, "upptime": upptime.convert,
              "csv": csv_list.convert}


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("format", choices=[*CONVERTERS, "blackbox"])
    parser.add_argument("file", metavar="FILE", type=pathlib.Path,
                        help="The configuration; for gatus, uptime-kuma and upptime also a directory")
    output = parser.add_mutually_exclusive_group()
    output.add_argument("--add", action="store_true",
                        help="Add the checks to the cluster, disabled, and keep all that exists")
    # Before --attach existed, this was an abbreviation of --add.
    output.add_argument("--a", dest="add", action="store_true", help=argparse.SUPPRESS)
    output.add_argument("--attach", metavar="ALERT", action="append",
                        help="Attach this alert to the existing checks that have it in FILE; can be repeated")
    output.add_argument("--json-plan", metavar="FILE", type=pathlib.Path,
                        help='Print as JSON what --add would do; FILE is the output of "quctl config show"')
    output.add_argument("--secrets", metavar="DIR", type=pathlib.Path,
                        help="Write secrets to files in this new directory, and refer to them")
    parser.add_argument("--prometheus", metavar="FILE", type=pathlib.Path,
                        help="Read the targets of blackbox from this file (default: prometheus.yml beside FILE)")
    parser.add_argument("--dry-run", action="store_true", help="Only show what --add or --attach would do")
    parser.add_argument("--with-pages", action="store_true",
                        help="Also import the status pages of uptime-kuma, which are public at once")
    parser.add_argument("--without-databases", action="store_true",
                        help="Skip the monitors of databases and brokers")
    arguments = parser.parse_args()
    if arguments.with_pages and arguments.format != "uptime-kuma":
        parser.error("--with-pages needs the format uptime-kuma")
    if arguments.dry_run and not arguments.add and not arguments.attach:
        parser.error("--dry-run needs --add or --attach")
    return arguments


def convert(arguments: argparse.Namespace, existing: addition.Existing | None = None) -> Result:
    path = arguments.file
    result = Result(path if path.is_dir() else path.parent, is_addition=bool(existing))
    if existing:
        intact.check(result, arguments.format, path)
    try:
        if arguments.format == "blackbox":
            blackbox.convert(result, path, arguments.prometheus)
        else:
            CONVERTERS[arguments.format](result, path)
    except Skip as why:
        raise Unreadable(f"Cannot convert {path}: {why}.") from why
    except (RecursionError, *MALFORMED) as error:
        raise Unreadable(f"{path} is not in the format {arguments.format}. See quptime-import(1).") from error
    databases.choose_mysql(result)
    if arguments.without_databases:
        databases.skip_all(result)
    validate(result)
    if existing:
        addition.confine(result, existing)
    result.drop_needless_alerts()
    if arguments.with_pages:
        pages.add(result, existing)
    else:
        pages.offer(result, existing)
    review(result, is_from_cluster=arguments.format == "qu")
    return result


def write_file(arguments: argparse.Namespace) -> None:
    result = convert(arguments)
    for _, line in result.ranked_lines():
        print(line, file=sys.stderr)
    counts = [len(entries) for entries in result.lists.values()]
    if not any(counts):
        raise Unreadable("Nothing was converted, for the reasons above." if result.notes else
                         f"Found nothing to import in {arguments.file}.")
    if arguments.secrets:
        result.move_secrets(arguments.secrets)
    sys.stdout.buffer.write(result.text().encode())
    print("Converted checks: {}, alerts: {}, maintenance windows: {}.".format(*counts), file=sys.stderr)
    if result.pages:
        print(f"Converted status pages: {len(result.pages)}.", file=sys.stderr)
    if result.offered_pages:
        print(pages.offer_text(result.offered_pages), file=sys.stderr)
    if not arguments.secrets and result.secrets():
        print("The output contains secrets. To keep them out of Git, use --secrets DIR.", file=sys.stderr)


def source_of(arguments: argparse.Namespace) -> list[str]:
    prometheus = [f"--prometheus={arguments.prometheus.absolute()}"] if arguments.prometheus else []
    return [*prometheus, arguments.format, str(arguments.file.absolute())]


def run(arguments: argparse.Namespace) -> None:
    if arguments.add:
        existing = cluster.read()
        cluster.add(plan_of(convert(arguments, existing), existing), arguments.dry_run, source_of(arguments))
    elif arguments.attach:
        existing = cluster.read_to_edit()
        cluster.attach(arguments.attach, convert(arguments, existing), existing, arguments.dry_run)
    elif arguments.json_plan:
        existing = addition.Existing.of_yaml(files.read_text(arguments.json_plan), arguments.json_plan)
        print(json.dumps(dataclasses.asdict(plan_of(convert(arguments, existing), existing))))
    else:
        write_file(arguments)


def main() -> None:
    gc.disable()  # its passes over the growing trees would take most of the time
    try:
        run(parse_arguments())
    except Unreadable as error:
        sys.exit(str(error))
    except MemoryError:
        sys.exit("The import has reached the memory limit. Split the file.")
    except OSError as error:
        sys.exit(f"Cannot use {error.filename or 'the output'}: {error.strerror}.")
