import os


def untyped(x):
    return x
