"""Samples of long sweeps, as in sample.h."""

import os


def sample_of(items):
    """Returns the share LIGHTCONE_SEEDS of the items, at least one; LIGHTCONE_TURN says which."""
    items = list(items)
    share = float(os.environ.get("LIGHTCONE_SEEDS") or 1)
    stride = max(1, min(round(1 / share), len(items))) if 0 < share < 1 else 1
    return items[int(os.environ.get("LIGHTCONE_TURN") or 0) % stride::stride]
