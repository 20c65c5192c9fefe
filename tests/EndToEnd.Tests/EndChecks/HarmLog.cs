using System.Text.RegularExpressions;

namespace Microkernel.EndToEnd.Tests;

public enum Harm
{
    /// <summary>Of a host whose power the test has not cut, while the lab's networks were sound.</summary>
    Fencing,

    /// <summary>Two hosts had what only one may have, or the cluster found that they had.</summary>
    SecondCopy,

    InternalError,
}

/// <summary>Finds harms in the logs of a lab's hosts. It reads each line once.</summary>
internal sealed partial class HarmLog(IEnumerable<string> folders, InjectedFaults faults) : IHarmSource
{
    private readonly Dictionary<string, long> _offsets = [];

    public List<(Harm Harm, string Line)> ReadNew() =>
    [
        .. from folder in folders.Where(Directory.Exists)
           from file in Directory.GetFiles(folder, "*.log")
           from line in NewLinesOf(file)
           let harm = HarmIn(line)
           where harm is not null
           select (harm.Value, $"{file}: {line}"),
    ];

    [GeneratedRegex(@"FencingStarted: fencing ([^\s:]+):")]
    private static partial Regex Fencing();

    [GeneratedRegex("Internal error|Unhandled exception|MK-(INTERNAL|PLANNER|ACTION-REFUSED):")]
    private static partial Regex InternalError();

    private Harm? HarmIn(string line)
    {
        if (Fencing().Match(line) is { Success: true } fencing)
        {
            return faults.Explain(fencing.Groups[1].Value) ? null : Harm.Fencing;
        }

        if (line.Contains("MK-RESOURCE-MULTIPLE:", StringComparison.Ordinal))
        {
            return Harm.SecondCopy;
        }

        return InternalError().IsMatch(line) ? Harm.InternalError : null;
    }

    private IEnumerable<string> NewLinesOf(string file)
    {
        using var log = new StreamReader(new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        var offset = _offsets.GetValueOrDefault(file);
        log.BaseStream.Position = offset <= log.BaseStream.Length ? offset : 0;
        while (log.ReadLine() is { } line)
        {
            yield return line;
        }

        _offsets[file] = log.BaseStream.Position;
    }
}
