"""Prints, as a JSON list, what gcloud's parser says about each command line: null if it accepts it.

Arguments: the SDK's folder, and a JSON list of lines. Runs no command.
"""

from __future__ import annotations

import io
import json
import os
import shlex
import sys
from typing import Any

sdk, lines = sys.argv[1], json.loads(sys.argv[2])
sys.path[:0] = [os.path.join(sdk, "lib"), os.path.join(sdk, "lib", "third_party")]

from googlecloudsdk import gcloud_main  # noqa: E402
from googlecloudsdk.core import log, properties  # noqa: E402


def refusal(parser: Any, line: str) -> str | None:
    # Flags such as --project set properties, which must not outlive their command.
    properties.VALUES.PushInvocationValues()
    try:
        parser.parse_args(shlex.split(line)[1:])
    except SystemExit:
        return messages.getvalue() or "refused"
    except Exception as error:
        return str(error)
    finally:
        properties.VALUES.PopInvocationValues()
        messages.seek(0)
        messages.truncate()
    return None


messages = io.StringIO()
log.Reset(messages, messages)
cli = gcloud_main.CreateCLI([])
json.dump([refusal(cli._CLI__parser, line) for line in lines], sys.stdout)
