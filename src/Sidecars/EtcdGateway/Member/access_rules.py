"""Has PostgreSQL read rules for pg_hba.conf before the database gets them. With a bad one, it would not start."""
import re
import shutil
import tempfile
from pathlib import Path

from postgres import run

QUERY = "select 'bad:' || line_number from pg_hba_file_rules where error is not null or type is null\n"


def first_bad(rules, programs):
    """Returns the number of the first rule that PostgreSQL rejects, or None. It asks an empty database."""
    with tempfile.TemporaryDirectory() as folder:
        path, data = Path(folder, "rules"), Path(folder, "data")
        path.write_text("".join(f"{rule}\n" for rule in rules))
        path.chmod(0o644)
        shutil.chown(folder, "postgres")
        run(Path(programs, "initdb"), "--no-sync", "--wal-segsize=1", "--auth=reject", data)
        answer = run(Path(programs, "postgres"), "--single", "-D", data, "-c", f"hba_file={path}", "-c", "fsync=off",
                     "-c", "exit_on_error=on", "-c", "ssl=on", "postgres", text=QUERY)
    return min(map(int, re.findall(r"bad:(\d+)", answer)), default=None)
