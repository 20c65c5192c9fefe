"""settings.md, from `microkerneld --help` and packaging/ports.toml."""
import re
import tomllib

from . import sources
from .markdown import NOTICE, from_help, page, table

SETTING = re.compile(r"^  --(\S+) <\S+> +(.*) (?:Default: (.+)|(Required)|Not set by default)\. Environment: \w+\.$", re.M)


def rows(help_text):
    found = SETTING.findall(help_text)
    if not found or len(found) != help_text.count("Environment: "):
        raise sources.SourceError("microkerneld --help has a setting in a form that is not understood")
    return [(f"`{name}`", "required" if required else f"`{default}`" if default else "none", from_help(about))
            for name, about, default, required in sorted(found)]


def text(help_text):
    ports = tomllib.loads(sources.read("packaging/ports.toml"))["ports"]
    return page(
        NOTICE, "# Settings and ports",
        "This page lists the settings of a node's core and the ports that a cluster uses. Cluster-wide settings are "
        "[fields of the Cluster](manifests.md#cluster).",
        "## Settings",
        "`mkctl init` and `mkctl join` write the file `/etc/microkernel/microkerneld.yaml`, with one `name: value` per line. "
        "The setting `data-dir` has the variable `MICROKERNEL_DATA_DIR` and the flag `--data-dir`, and so on.",
        from_help(re.search(r"^Description:\n +.*?\. (.*)", help_text, re.M)[1]),
        table(["setting", "default", "meaning"], rows(help_text)),
        "## Ports",
        "Every cluster needs the core's port and that of its rings. Other fence devices, and the DRBD and iSCSI devices "
        "that you declare yourself use the ports that you give them. The services of firewalld come with the RPM packages, "
        "and `mkctl doctor` checks the rules of firewalld and ufw.",
        table(["default port", "connections", "carries", "set by", "service of firewalld"],
              [(port, use["between"], use["carries"], use.get("set_by", ""), f"`{use['service']}`" if "service" in use else "")
               for port, use in ports.items()]))
