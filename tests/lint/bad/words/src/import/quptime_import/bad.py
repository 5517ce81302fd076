"""A docstring is not for users: the relay."""
KEYS = "relay leader".split()  # nor is a comment: "the relay"
found = re.search("the (relay) host", document["notice"])
result.note(f"{len(words)} alerts were given "
            "up")
