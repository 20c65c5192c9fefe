namespace Microkernel.Model;

/// <summary>Sorts names as people count: n2 before n10. All else is compared by its code.</summary>
public sealed class NameOrder : IComparer<string>
{
    private NameOrder()
    {
    }

    /// <summary>Gets the comparer.</summary>
    public static NameOrder Instance { get; } = new();

    /// <inheritdoc/>
    public int Compare(string? x, string? y)
    {
        ReadOnlySpan<char> left = x, right = y;
        while (!left.IsEmpty && !right.IsEmpty)
        {
            var order = char.IsAsciiDigit(left[0]) && char.IsAsciiDigit(right[0])
                ? TakeNumbers(ref left, ref right)
                : TakeCharacters(ref left, ref right);
            if (order != 0)
            {
                return order;
            }
        }

        // Only leading zeros may be left to differ.
        return left.Length == right.Length ? string.CompareOrdinal(x, y) : left.Length - right.Length;
    }

    private static int TakeCharacters(ref ReadOnlySpan<char> left, ref ReadOnlySpan<char> right)
    {
        var order = left[0] - right[0];
        left = left[1..];
        right = right[1..];
        return order;
    }

    private static int TakeNumbers(ref ReadOnlySpan<char> left, ref ReadOnlySpan<char> right)
    {
        var first = TakeDigits(ref left);
        var second = TakeDigits(ref right);
        return first.Length == second.Length ? first.SequenceCompareTo(second) : first.Length - second.Length;
    }

    private static ReadOnlySpan<char> TakeDigits(scoped ref ReadOnlySpan<char> text)
    {
        var digits = text.IndexOfAnyExceptInRange('0', '9') is >= 0 and var end ? text[..end] : text;
        text = text[digits.Length..];
        return digits.TrimStart('0');
    }
}
