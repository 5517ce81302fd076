from .third import convert
