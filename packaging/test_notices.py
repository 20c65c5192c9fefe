"""What the licence notices contain, and which components fail the build. `make test` runs these."""
import subprocess
import tempfile
import unittest
from pathlib import Path

import notices


def document(files, licence="MIT", **fields):
    component = {"name": "A", "version": "1", "purl": "pkg:nuget/A@1", "licenses": [{"expression": licence}], **fields}
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            Path(folder, name).write_text(text, encoding="utf-8")
        return notices.document([(component, Path(folder))])


class NoticesTests(unittest.TestCase):
    def test_the_files_of_a_package_are_copied(self):
        text = document({"LICENSE.md": "Own terms", "THIRD-PARTY-NOTICES.TXT": "Terms of zlib"})
        self.assertRegex(text, "(?s)Texts: 1, 2.*Own terms.*Terms of zlib")
        self.assertNotIn("Permission is hereby granted", text)

    def test_the_header_of_a_script_is_a_notice(self):
        text = document({"a.js": "// Copyright Anna\n// Her terms\ncode();"}, "(Apache-2.0 AND BSD-3-Clause)")
        self.assertRegex(text, r"(?s)Apache License.*Redistributions in binary form.*Anna\n// Her terms\n$")

    def test_a_component_without_a_notice_fails_the_build(self):
        for files, fields, reason in [({}, {}, "is not in"),
                                      ({"a.dll": "x", "LICENSE": ""}, {}, "nor a copyright line"),
                                      ({"a.dll": "x"}, {"copyright": "Anna", "licence": ""}, "no text"),
                                      ({"a.dll": "x"}, {"copyright": "Anna", "licence": "MIT AND Zlib"}, "'Zlib'")]:
            with self.assertRaisesRegex(SystemExit, f"A@1 .*{reason}"):
                document(files, **fields)

    def test_every_package_of_the_programs_has_a_notice(self):
        text = subprocess.check_output([notices.PACKAGING / "supply-chain", "notices"], encoding="utf-8")
        self.assertRegex(text, r"Google.Protobuf@.*\n  Copyright: .*Google.*\n  Licence: BSD-3-Clause")
        self.assertRegex(text, r"MailKit@.*\n  Copyright: .+\n  Licence: MIT")
        self.assertNotIn("pkg:nuget/xunit", text)
