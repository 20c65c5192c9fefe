using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>
/// <c>alert ID PATH [attributes ...] [meta ...] [select KIND ...] [to RECIPIENT | to { RECIPIENT [attributes ...] [meta
/// ...] }] ...</c>
/// </summary>
internal static class CrmAlerts
{
    public static SourceElement Read(CrmWord command, CrmReader words)
    {
        var alert = words.Element(command, "alert");
        var path = words.Next("the path of a script");
        CrmReader.Set(alert, "path", path.Text, path);
        var owner = alert;
        while (words.Peek is { } word)
        {
            words.Next();
            if (word.Is("attributes") || word.Is("meta"))
            {
                var set = CrmReader.New(word, word.Is("meta") ? "meta_attributes" : "instance_attributes", word.Text);
                new CrmReader(TakePairs(words)).Fill(set, word.Text);
                owner.Add(set);
            }
            else if (word.Is("select"))
            {
                alert.Add(Select(word, words));
            }
            else if (word.Is("to") || word.Is("{"))
            {
                words.TryTake(word.Is("to") ? "{" : "to");
                var value = words.Next("a recipient");
                owner = CrmReader.New(word, "recipient", "to", value.Text);
                CrmReader.Set(owner, "value", value.Text, value);
                alert.Add(owner);
            }
            else if (!word.Is("}") && word.Key != "description")
            {
                throw new DamagedSourceException("Expected attributes, meta, select or to", word.Line, word.Column);
            }
        }

        return alert;
    }

    private static List<CrmWord> TakePairs(CrmReader words)
    {
        var pairs = new List<CrmWord>();
        while (words.Peek is { Key: not null })
        {
            pairs.Add(words.Next());
        }

        return pairs;
    }

    private static SourceElement Select(CrmWord command, CrmReader words)
    {
        var select = CrmReader.New(command, "select", "select");
        while (words.Peek is { Key: null, Text: "nodes" or "fencing" or "resources" or "attributes" } kind)
        {
            words.Next();
            select.Add(CrmReader.New(kind, $"select_{kind.Text}", "select", kind.Text));
            // The names of attributes.
            if (kind.Text == "attributes" && words.TryTake("{"))
            {
                while (!words.Next("}").Is("}")) { }
            }
        }

        return select;
    }
}
