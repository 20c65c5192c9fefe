using Microkernel.Import.Sources;

namespace Microkernel.Import.CrmShell;

/// <summary>colocation and order, of two resources or of sets.</summary>
internal static class CrmConstraints
{
    /// <summary>Reads a colocation: <c>colocation ID SCORE: RSC[:ROLE] WITH[:ROLE]</c>, or sets.</summary>
    public static SourceElement Colocation(CrmWord command, CrmReader words)
    {
        var element = words.Element(command, "rsc_colocation");
        var score = words.Name("a score");
        CrmReader.Set(element, "score", ScoreOf(score.Text.TrimEnd(':')), score);
        Read(element, words, ("rsc", "with-rsc"), "role", "node-attribute", "influence");
        return element;
    }

    /// <summary>Reads an order: <c>order ID [KIND|SCORE:] FIRST[:ACTION] THEN[:ACTION]</c>, or sets.</summary>
    public static SourceElement Order(CrmWord command, CrmReader words)
    {
        var element = words.Element(command, "rsc_order");
        if (words.Peek is { Key: null } word && word.Text.EndsWith(':'))
        {
            words.Next();
            var text = word.Text[..^1];
            CrmReader.Set(element, Cib.CibValues.Score(text) is null ? "kind" : "score", text, word);
        }

        Read(element, words, ("first", "then"), "action", "symmetrical", "kind", "score");
        return element;
    }

    /// <summary>Reads a ticket: <c>rsc_ticket ID TICKET: RSC[:ROLE] ... [loss-policy=..]</c>.</summary>
    public static SourceElement Ticket(CrmWord command, CrmReader words)
    {
        var element = words.Element(command, "rsc_ticket");
        var ticket = words.Name("a ticket");
        CrmReader.Set(element, "ticket", ticket.Text.TrimEnd(':'), ticket);
        var needs = new List<CrmWord>();
        foreach (var word in words.TakeRest())
        {
            if (word.Key == "loss-policy")
            {
                CrmReader.Set(element, "loss-policy", word.Value, word);
            }
            else if (word.Text != ":")
            {
                needs.Add(word);
            }
        }

        CrmSets.Read(element, needs, "role");
        return element;
    }

    /// <summary>Returns a score as the CIB has it: the shell knows words for two of them.</summary>
    public static string ScoreOf(string text) => text.ToUpperInvariant() switch
    {
        "ADVISORY" => "0",
        "MANDATORY" => "INFINITY",
        _ => text,
    };

    private static void Read(
        SourceElement element, CrmReader words, (string First, string Second) names, string kind,
        params ReadOnlySpan<string> attributes)
    {
        var items = new List<CrmWord>();
        foreach (var word in words.TakeRest())
        {
            if (word.Key is not null && attributes.Contains(word.Key))
            {
                CrmReader.Set(element, word.Key, word.Value, word);
            }
            else
            {
                items.Add(word);
            }
        }

        if (items is not [{ Key: null } first, { Key: null } second] || items.Exists(i => i.Text is ['(' or '[', ..]))
        {
            CrmSets.Read(element, items, kind);
            return;
        }

        Set(first, names.First);
        Set(second, names.Second);

        void Set(CrmWord word, string name)
        {
            var (resource, role) = CrmSets.Split(word.Text);
            CrmReader.Set(element, name, resource, word);
            if (role is not null)
            {
                CrmReader.Set(element, $"{name}-{kind}", role, word);
            }
        }
    }
}
