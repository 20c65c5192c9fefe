using Microkernel.Import.Sources;

namespace Microkernel.Import.Iscsi.Iet;

/// <summary>
/// Reads ietd.conf(5) into a child for each target, and the access lists beside it into an attribute for each line.
/// Only whole lines are comments, so a password may contain '#'.
/// </summary>
internal static class IetReader
{
    private const int LinesMax = 100_000;

    // These may be shown. Any other line could be a misspelt one with a password.
    private static readonly string[] Settings =
    [
        "Target", "Lun", "Alias", "iSNSServer", "iSNSAccessControl", "MaxSessions", "MaxConnections", "HeaderDigest",
        "DataDigest", "InitialR2T", "ImmediateData", "MaxRecvDataSegmentLength", "MaxXmitDataSegmentLength",
        "MaxBurstLength", "FirstBurstLength", "DefaultTime2Wait", "DefaultTime2Retain", "MaxOutstandingR2T",
        "NOPInterval", "NOPTimeout", "DataPDUInOrder", "DataSequenceInOrder", "ErrorRecoveryLevel", "Wthreads",
        "QueuedCommands",
    ];

    private static readonly string[] Users = ["IncomingUser", "OutgoingUser"];

    public static bool IsKnown(string setting) => Settings.Contains(setting);

    /// <exception cref="DamagedSourceException">There are too many lines, or it is no text.</exception>
    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Tags) { IsHandled = true, Shown = file.Name };
        var owner = root;
        foreach (var (number, line) in Lines(content))
        {
            var (word, value) = Split(line);
            var name = Keyword(word);
            if (IetAccess.FileNames.Contains(file.Name))
            {
                root.Add(new SourceAttribute(root, word, value, number, 1));
            }
            else if (name == "Target")
            {
                var (iqn, rest) = Split(value);
                owner = new SourceElement(name, number, 1, SourceStyle.Tags)
                {
                    Label = iqn,
                    Shown = $"Target {iqn}".TrimEnd(),
                    Oddity = rest is "" or ['#', ..] ? null : "what follows the name is ignored, as IET does",
                };
                root.Add(owner);
            }
            else
            {
                // A word alone may be a password that an editor has wrapped.
                name ??= value.Length > 0 ? word : "***";
                owner.Add(new SourceAttribute(owner, name, value, number, 1));
                if (!IsKnown(name) && value.Length > 0 && !owner.Secrets.Contains(name))
                {
                    owner.Secrets = [.. owner.Secrets, name];
                }
            }
        }

        return root;
    }

    /// <summary>Returns the first word, and the rest.</summary>
    public static (string Word, string After) Split(string line) =>
        line.AsSpan().IndexOfAny(' ', '\t') is >= 0 and var blank ? (line[..blank], line[blank..].Trim()) : (line, "");

    private static string? Keyword(string word) =>
        Settings.Concat(Users).FirstOrDefault(known => known.Equals(word, StringComparison.OrdinalIgnoreCase));

    private static IEnumerable<(int Number, string Text)> Lines(ReadOnlyMemory<byte> content)
    {
        var lines = SourceText.Decode(content).Split('\n', StringSplitOptions.TrimEntries);
        if (lines.Length > LinesMax)
        {
            throw new DamagedSourceException($"More than {LinesMax} lines", LinesMax + 1, 1);
        }

        for (var at = 0; at < lines.Length; at++)
        {
            var first = at;
            if (lines[at] is "" or ['#', ..])
            {
                continue;
            }

            // A password may end with a backslash too.
            while (lines[at].EndsWith('\\') && at + 1 < lines.Length && lines[at + 1] is not ("" or ['#', ..])
                && Keyword(Split(lines[at + 1]).Word) is null)
            {
                at++;
            }

            yield return (first + 1, string.Concat(lines[first..at].Select(line => line[..^1])) + lines[at]);
        }
    }
}
