namespace Microkernel.Model.Validation;

/// <summary>Collects the problems of a set of objects, up to a bound.</summary>
internal sealed class ProblemCollector
{
    /// <summary>Problems beyond this are counted only: a broken set of thousands shall not fill the answer.</summary>
    public const int ProblemsMax = 100;

    private const int ShownLengthMax = 80;
    private readonly List<FieldProblem> _problems = [];

    public IReadOnlyList<FieldProblem> Problems => _problems;

    /// <summary>Gets whether further problems are left out, so that nobody need think of what may be meant.</summary>
    public bool IsFull => _problems.Count >= ProblemsMax;

    public void Add(V1.Object about, string path, string? value, string message, string? expected = null)
    {
        if (!IsFull)
        {
            _problems.Add(new FieldProblem(
                about.KindName(), about.Name(), path, Shorten(value), message, expected));
        }
    }

    private static string? Shorten(string? value) => value is { Length: > ShownLengthMax }
        ? string.Concat(value.AsSpan(0, ShownLengthMax), "…")
        : value;
}
