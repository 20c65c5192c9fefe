using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using Microkernel.Model;

namespace Microkernel.Api.Problems;

/// <summary>An interpolated string that also keeps the value of each variable in it, under its name.</summary>
[InterpolatedStringHandler]
internal sealed class Sentence(int literalLength, int formattedCount)
{
    private readonly StringBuilder _text = new(literalLength);

    public Dictionary<string, string> Arguments { get; } = new(formattedCount);

    public void AppendLiteral(string text) => _text.Append(text);

    public void AppendFormatted(
        object? value, string? format = null, [CallerArgumentExpression(nameof(value))] string expression = "")
    {
        var text = value switch
        {
            IEnumerable<string> names => string.Join(", ", names),
            TimeSpan span => DurationText.Format(span),
            IFormattable number => number.ToString(format, CultureInfo.InvariantCulture),
            _ => $"{value}",
        };
        _text.Append(text);
        if (expression.All(char.IsAsciiLetter))
        {
            Arguments[expression] = text;
        }
    }

    public override string ToString() => _text.ToString();
}
