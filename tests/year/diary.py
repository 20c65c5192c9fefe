"""The record of what was done and seen, for whoever has to explain a failed day."""
import time
from pathlib import Path


def note(folder: Path, text: object) -> None:
    with open(folder / "diary", "a", encoding="utf-8") as diary:
        diary.write(f"{time.strftime('%T')} {text}\n")
