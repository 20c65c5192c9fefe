namespace Microkernel.Manifests;

/// <summary>Compares two texts line by line.</summary>
internal static class LineDifferences
{
    private const int ShownMax = 100;

    /// <summary>How far ahead the texts are searched for a line on which they agree again.</summary>
    private const int LookAhead = 200;

    /// <summary>Returns the lines that were changed, added or removed, numbered as in the new text.</summary>
    public static IEnumerable<FieldDifference> Find(string path, string old, string @new)
    {
        var (before, after) = (old.Split('\n'), @new.Split('\n'));
        var shown = 0;
        for (int i = 0, j = 0; i < before.Length || j < after.Length; i++, j++)
        {
            var (removed, added) = UntilAgreement(
                before.AsSpan(Math.Min(i, before.Length)), after.AsSpan(Math.Min(j, after.Length)));
            for (var n = 0; n < Math.Max(removed, added); n++)
            {
                if (shown++ == ShownMax)
                {
                    yield return new FieldDifference($"{path}, later lines", "...", "not shown");
                    yield break;
                }

                yield return new FieldDifference(
                    $"{path}, line {j + Math.Min(n, added) + 1}",
                    n < removed ? YamlText.Quote(before[i + n]) : null,
                    n < added ? YamlText.Quote(after[j + n]) : null);
            }

            (i, j) = (i + removed, j + added);
        }
    }

    /// <summary>
    /// The fewest lines to pass over in each text until both have the same line; all of them where there is none.
    /// </summary>
    private static (int Removed, int Added) UntilAgreement(ReadOnlySpan<string> before, ReadOnlySpan<string> after)
    {
        for (var passed = 0; passed <= LookAhead; passed++)
        {
            for (var removed = 0; removed <= passed && removed < before.Length; removed++)
            {
                if (passed - removed < after.Length && before[removed] == after[passed - removed])
                {
                    return (removed, passed - removed);
                }
            }
        }

        return (before.Length, after.Length);
    }
}
