# SPDX-License-Identifier: LGPL-2.1-or-later
"""Guesses whether a segment of a URL's path is a secret. base/token-guess.c has the same rules, and explains them."""

import re

TOKEN_MIN_LENGTH = 8
# Hexadecimal digits, long runs that are no words, or letters with a long number that is no year. German
# compounds with "sch" have many consonants in a row.
RANDOM = re.compile(r"(?i:[0-9a-f]{12})|[a-z]{28}|[A-Z0-9]{16}|(?=[a-z0-9]{16})[a-z]*[0-9]+[a-z]|"
                    r"(?=[a-z]{14})(?![a-z]*sch)[a-z]*[b-df-hj-np-tv-xz]{6}|[A-Za-z]{2}(?!19|20)[0-9]{4}")
PIECE = re.compile(r"[0-9]+(?:x[0-9]+)?|[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
LONG_RUN = re.compile("[0-9A-Za-z]{16,}")
LONG_STRETCH = re.compile("[0-9A-Za-z_+-]{16,}")
GROUP_MIN_LENGTH = 4

# The following are tenths of a bit.
MARGIN = 80
COST_OF_LETTER = 47
COST_OF_DIGIT = 33
COST_OF_SIGN = 10
COST_OF_BREAK = 40
COST_OF_MIXED_BREAK = 75
COST_OF_ABBREVIATION = 30
COST_OF_COMMON_WORD = 70

COMMON_WORDS = (" about after also back been best could from have here into just know like make more most much near "
                "next only other over some than that their them then there they this what when where which will with "
                "work would year your ")

FIRST_LETTER_BITS = "45444556475545548434556986"
LETTER_BITS = {
    "a": "65446757575343859343567877 85539869785243969343679995",
    "b": "39992889399478399477499958 45682878358266579445499969",
    "c": "39873992479489279466599976 39593992373798499673599975",
    "d": "37881898298686379557587977 38752979377665369557478976",
    "e": "57446657576452868234768587 85546655775453869234777896",
    "f": "39763699289478269456499989 57973368298698499554599958",
    "g": "37761877497486469345489988 48982945387563499455499969",
    "h": "28872896399576389564587969 39953997455255399394579979",
    "i": "46454559776452468544859796 76445857995362999443959999",
    "j": "27972999498979369959399999 29952789495474489745578996",
    "k": "37772869397586269555489969 37793997494486399533479988",
    "l": "29872889299798399966499859 37743668386366479854569969",
    "m": "27872899398777369856499889 34872889398646439867599989",
    "n": "28882979399778389866499949 47434538485785589843669967",
    "o": "75446658685443649345555896 98869689895561969454587999",
    "p": "29783777497488399267499989 38662676498486439453589969",
    "q": "99968999999387999795194989 99999999999999799998199999",
    "r": "39781899399898389988499966 36543657385645579543567966",
    "s": "48482775395577448763477955 48483875395677558832588976",
    "t": "29872886398788479357498959 39682885296677389553488956",
    "u": "55563668466343649344779886 85555469796553959332967696",
    "v": "29881899399777389778799959 28881999399995499677689969",
    "w": "29762975299799379469697937 29763898396593499648799949",
    "x": "45555456395648648563788395 47483898399799629792689769",
    "y": "46365666565534539634775966 35753759398575359533586989",
    "z": "27762979497664489785485949 27752978397674469967585955",
}


def word_cost(word: str) -> int:
    if f" {word} " in COMMON_WORDS:
        return COST_OF_COMMON_WORD
    bits = int(FIRST_LETTER_BITS[ord(word[0]) - ord("a")])
    for before, last, letter in zip(" " + word, word, word[1:]):
        bits += int(LETTER_BITS[last].split()[before in "aeiouy"][ord(letter) - ord("a")])
    return min(10 * bits, COST_OF_ABBREVIATION + len(word) * COST_OF_LETTER)


def count_cases(text: str) -> int:
    return (text != text.lower()) + (text != text.upper())


def cost_as_words(text: str) -> int:
    pieces = PIECE.findall(text)
    n_signs = len(text) - sum(map(len, pieces))
    cost_of_break = COST_OF_MIXED_BREAK if count_cases(text) == 2 else COST_OF_BREAK
    return (len(pieces) - 1) * cost_of_break + n_signs * COST_OF_SIGN + sum(
        word_cost(piece.lower()) if piece.isalpha() else len(piece) * COST_OF_DIGIT for piece in pieces)


def cost_as_token(text: str) -> int:
    costs = (33, 33), (47, 50), (57, 59)  # by cases, and by digits
    return len(text) * (costs[count_cases(text)][not text.isalpha()] if text.isalnum() else 60)


def is_plainly_words(text: str) -> bool:
    groups = text.split("-")
    is_grouped = len(groups) >= 3 and len(groups[0]) >= GROUP_MIN_LENGTH and len(set(map(len, groups))) == 1
    parts = groups if is_grouped else [text]
    return MARGIN + sum(map(cost_as_words, parts)) <= cost_as_token("".join(parts))


def oddness(text: str) -> int:
    """Each number or scrap of letters counts for a token, and each long word against it."""
    pieces = PIECE.findall(text)
    words = [piece for piece in pieces if len(piece) >= 3 and re.search("[aeiouyAEIOUY]", piece)]
    return len(pieces) - len(words) - sum(len(word) >= 5 for word in words)


def looks_like_token(segment: str) -> bool:
    text = re.sub("%[0-9A-Fa-f]{2}", "-", segment)
    if len(text.encode(errors="replace")) < TOKEN_MIN_LENGTH:
        return False
    if any(RANDOM.search(run) or oddness(run) >= (3 if len(run) >= TOKEN_MIN_LENGTH else 4)
           for run in re.findall("[0-9A-Za-z]+", text)):
        return True
    return not all(map(is_plainly_words, LONG_RUN.findall(text) + LONG_STRETCH.findall(text)))
