import json

from . import second
