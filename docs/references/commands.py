"""mkctl.md, from `mkctl help -o json` and the comments on the exit codes and output formats."""
from . import sources
from .markdown import NOTICE, from_help, page, table


def link(path):
    return f"[{path}](#mkctl-{path.replace(' ', '-')})"


def meaning(symbol):
    default = f" Default: `{symbol['default']}`." if symbol["default"] and "Default: " not in symbol["description"] else ""
    return from_help(symbol["description"]) + default


def option_rows(command):
    return [(f"`{(', '.join(option['names']) + ' ' + option['value']).strip()}`",
             ("**required** " if option["required"] else "") + meaning(option)) for option in command["options"]]


def usage(command):
    words = ["mkctl", command["path"]]
    for argument in command["arguments"]:
        word = argument["name"] + ("..." if argument["repeats"] else "")
        words.append(word if argument["required"] else f"[{word}]")
    return f"`{' '.join(words)}`"


def note(paragraph):
    return paragraph if paragraph.startswith("    ") else from_help(paragraph)


def examples(command):
    lines = [f"# {example['remark']}\n{example['line']}" for example in command["examples"]]
    return "\n".join(["<!-- not run: the examples of the help -->", "```sh", *lines, "```"]) if lines else ""


def section(command):
    arguments = [(f"`{argument['name']}`", meaning(argument)) for argument in command["arguments"]]
    return [f"### mkctl {command['path']}", usage(command) if arguments else "", from_help(command["description"]),
            table(["argument or option", "meaning"], arguments + option_rows(command)),
            *map(note, command["notes"]), examples(command)]


def choice(similar):
    def rows(uses, kind):
        return [(link(use["command"]), from_help(use["purpose"]), kind) for use in uses]

    return [similar["topic"] + ":",
            table(["command", "for", "needed"], rows(similar["everyday"], "usually") + rows(similar["others"], "in special cases"))]


def text(told):
    root, *commands = told["commands"]
    codes, formats = sources.read("src/Cli/Mkctl/ExitCodes.cs"), sources.read("src/Cli/Mkctl/Output/OutputFormat.cs")
    parts = [
        NOTICE, "# mkctl",
        "This page lists all commands of `mkctl`. `mkctl --help` shows the everyday ones, and each command's `--help` and "
        "manual page, such as `man mkctl-fence`, say the same as its entry here.",
        "## Commands",
        table(["to", "commands"], [(group["purpose"], ", ".join(map(link, group["commands"]))) for group in told["groups"]]),
        "## Which command to use", *(part for similar in told["similar"] for part in choice(similar)),
        "## Global options", table(["option", "meaning"], option_rows(root)),
        "## Output", table(["`-o`", "output"], [(f"`{name.lower()}`", about) for name, _, about in sources.members(formats)]),
        sources.remarks(formats),
        "## Exit codes", table(["code", "meaning"], [(value, about) for _, value, about in sources.members(codes)]),
        sources.remarks(codes)]
    for group in told["groups"]:
        parts.append(f"## Commands to {group['purpose']}")
        parts += [part for name in group["commands"] for command in commands if command["path"].split()[0] == name
                  for part in section(command)]
    return page(*parts)
