using System.Text;
using Microkernel.Import.Shell;
using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>
/// Reads commands of the crm shell (crm(8), level configure) into elements as the CIB has them, each at the place of
/// its words: what crmsh itself writes for them. The result has one root that stands for the file, with the elements
/// side by side; a command that cannot be read is an element with its damage.
/// </summary>
internal static class CrmShellReader
{
    // What only moves about in the shell.
    private static readonly HashSet<string> Moves =
        [
            "configure", "commit", "end", "up", "cd", "quit", "exit", "bye", "verify", "show", "edit", "save",
            "refresh", "crm",
        ];

    /// <summary>Reads the whole content.</summary>
    /// <exception cref="DamagedSourceException">None of its commands can be read.</exception>
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Commands) { IsHandled = true };
        var text = SourceText.Decode(content);
        if (CrmScript.Is(text))
        {
            foreach (var (own, call) in CrmScript.Read(text))
            {
                if ((own is null ? OtherCommands.ToElement(call) : ToElement(own)) is { } element)
                {
                    element.Oddity = own is not null && call.IsConditional && element.Damage is null
                        ? OtherCommands.Conditional : null;
                    root.Add(element);
                }
            }
        }
        else
        {
            var (commands, rest) = CrmWords.Read(
                text.Split('\n').Select((line, index) => new ShellLine(line, index + 1)));
            commands.Select(ToElement).OfType<SourceElement>().ToList().ForEach(root.Add);
            root.Add(rest);
        }

        return root.Children.FirstOrDefault(c => c.Damage is not null) is { } first
            && root.Children.All(c => c.Damage is not null || c.Name == OtherCommands.Name)
            ? throw new DamagedSourceException(first.Damage!, first.Line, first.Column) : root;
    }

    private static SourceElement? ToElement(CrmCommand command)
    {
        SourceElement? element;
        try
        {
            element = command.Damage is { } damage ? throw damage : ReadCommand(command);
        }
        catch (DamagedSourceException e)
        {
            var named = command.Words.SkipWhile(w => w.Text is "crm" or "configure" or "-F").Take(2);
            element = new SourceElement("command", e.Line, e.Column, SourceStyle.Commands)
            {
                Shown = Shorten(string.Join(' ', named.Select(w => w.Key ?? w.Text))),
                Damage = e.Message,
            };
        }

        element?.Add(command.Comments);
        return element;
    }

    // Returns null for what only moves about.
    private static SourceElement? ReadCommand(CrmCommand command)
    {
        var words = new CrmReader(command.Words);
        while (words.Peek is { Text: "crm" or "configure" or "-F" or "--force" or "-w" or "--wait" }
            && words.Count > words.At + 1)
        {
            words.Next();
        }

        if (words.Count <= words.At + 1 && words.Peek is { } only && Moves.Contains(only.Text))
        {
            return null;
        }

        var element = ReadCommand(words, command);
        return words.Peek is { } more
            ? throw new DamagedSourceException(
                $"Expected the end of the command, found \"{Shorten(more.Text)}\"", more.Line,
                more.Column)
            : element;
    }

    private static SourceElement ReadCommand(CrmReader words, CrmCommand whole)
    {
        var command = words.Next();
        return command.Text.ToLowerInvariant() switch
        {
            "primitive" => CrmResources.Primitive(command, words, "primitive"),
            "rsc_template" => CrmResources.Primitive(command, words, "template"),
            "group" => CrmResources.Group(command, words),
            "clone" => CrmResources.Clone(command, words, "clone"),
            "ms" or "master" => CrmResources.Clone(command, words, "master"),
            "monitor" => CrmResources.Monitor(command, words),
            "modgroup" => CrmEdits.ReadMember(command, words),
            "resource" => CrmEdits.ReadValue(command, words),
            "location" => CrmLocation.Read(command, words),
            "colocation" or "collocation" => CrmConstraints.Colocation(command, words),
            "order" => CrmConstraints.Order(command, words),
            "property" => CrmProperties.Read(command, words, "cluster_property_set"),
            "rsc_defaults" => CrmProperties.Read(command, words, "meta_attributes"),
            "op_defaults" => CrmProperties.Read(command, words, "meta_attributes"),
            "node" => CrmProperties.Node(command, words),
            "fencing_topology" or "fencing-topology" => CrmProperties.Topology(command, words),
            "tag" => CrmProperties.Tag(command, words),
            "xml" => Xml(command, words, whole),
            "rsc_ticket" => CrmConstraints.Ticket(command, words),
            "bundle" => Bundle(command, words),
            "alert" => CrmAlerts.Read(command, words),
            "role" or "user" or "acl_target" or "acl_group" or "schema"
                or "op_meta" => Unknown(command, words),
            _ => throw new DamagedSourceException(
                $"The command \"{Shorten(command.Text)}\" of the crm shell is not read, and has no effect",
                command.Line, command.Column),
        };
    }

    // What the shell has no words for it writes as it is in the CIB.
    private static SourceElement Xml(CrmWord command, CrmReader words, CrmCommand whole)
    {
        words.TakeRest();
        var at = whole.Text.IndexOf('<', StringComparison.Ordinal);
        if (at < 0)
        {
            throw new DamagedSourceException("Expected an element", command.Line, command.Column);
        }

        var before = command.Line - 1 + whole.Text.AsSpan(0, at).Count('\n');
        var element = XmlTreeReader.Read(Encoding.UTF8.GetBytes(whole.Text[at..]), before);
        if (element.Name != "cluster_property_set")
        {
            return element;
        }

        var section = new SourceElement("crm_config", element.Line, element.Column) { IsHandled = true };
        section.Add(element);
        return section;
    }

    // Constraints name it, so it has its id.
    private static SourceElement Bundle(CrmWord command, CrmReader words)
    {
        var element = words.Element(command, "bundle");
        words.TakeRest();
        return element;
    }

    // Kept whole, to be reported.
    private static SourceElement Unknown(CrmWord command, CrmReader words)
    {
        var label = words.Peek is { Key: null } name ? name.Text : string.Empty;
        words.TakeRest();
        return new SourceElement(command.Text.ToLowerInvariant(), command.Line, command.Column, SourceStyle.Commands)
        {
            Label = Shorten(label),
        };
    }

    private static string Shorten(string text) => text.Length > 60 ? string.Concat(text.AsSpan(0, 60), "…") : text;
}
