namespace Microkernel.Model.Yaml;

/// <summary>Something in a YAML file that makes it unreadable, in the words of the person who wrote it.</summary>
/// <param name="Line">Its line, from 1.</param>
/// <param name="Column">Its column, from 1.</param>
/// <param name="Message">What is there.</param>
/// <param name="Expected">What should be there; null where the message says enough.</param>
public sealed record TextMistake(int Line, int Column, string Message, string? Expected)
{
    /// <summary>Writes it in one line, as compilers do.</summary>
    public string In(string file) =>
        $"{file}:{Line}:{Column}: {Message}{(Expected is null ? "" : $"; expected {Expected}")}";
}
