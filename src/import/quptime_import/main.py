# SPDX-License-Identifier: LGPL-2.1-or-later
"""Convert the configuration of another monitor for "quctl config apply --replace".

The result goes to standard output. Standard error lists what was not carried over.
"""

import argparse
import gc
import pathlib
import sys

from . import blackbox, csv_list, gatus, kuma, qu, upptime
from .notices import MALFORMED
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
    parser.add_argument("--secrets", metavar="DIR", type=pathlib.Path,
                        help="Write secrets to files in this new directory, and refer to them")
    parser.add_argument("--prometheus", metavar="FILE", type=pathlib.Path,
                        help="Read the targets of blackbox from this file (default: prometheus.yml beside FILE)")
    return parser.parse_args()


def convert(arguments: argparse.Namespace) -> Result:
    path = arguments.file
    result = Result(path if path.is_dir() else path.parent)
    try:
        if arguments.format == "blackbox":
            blackbox.convert(result, path, arguments.prometheus)
        else:
            CONVERTERS[arguments.format](result, path)
    except Skip as why:
        raise Unreadable(f"Cannot convert {path}: {why}.") from why
    except (RecursionError, *MALFORMED) as error:
        raise Unreadable(f"{path} is not in the format {arguments.format}. See quptime-import(1).") from error
    validate(result)
    result.drop_needless_alerts()
    review(result, is_from_cluster=arguments.format == "qu")
    return result


def run(arguments: argparse.Namespace) -> None:
    result = convert(arguments)
    for line in result.lines():
        print(line, file=sys.stderr)
    counts = [len(entries) for entries in result.lists.values()]
    if not any(counts):
        raise Unreadable("Nothing was converted, for the reasons above." if result.notes else
                         f"Found nothing to import in {arguments.file}.")
    if arguments.secrets:
        result.move_secrets(arguments.secrets)
    sys.stdout.buffer.write(result.text().encode())
    print("Converted checks: {}, alerts: {}, maintenance windows: {}.".format(*counts), file=sys.stderr)
    if not arguments.secrets and result.secrets():
        print("The output contains secrets. To keep them out of Git, use --secrets DIR.", file=sys.stderr)


def main() -> None:
    gc.disable()  # its passes over the growing trees would take most of the time
    try:
        run(parse_arguments())
    except Unreadable as error:
        sys.exit(str(error))
    except OSError as error:
        sys.exit(f"Cannot use {error.filename or 'the output'}: {error.strerror}.")
