namespace Microkernel.Model;

/// <summary>The durations that a command-line option accepts, both ends included, and its default.</summary>
public sealed record DurationRange(TimeSpan Min, TimeSpan Max, TimeSpan Default)
{
    /// <summary>Parses the value of an option, and reports an error unless it is a duration in the range.</summary>
    public TimeSpan Parse(string option, string text, Action<string> addError)
    {
        if (!DurationText.TryParse(text, out var given) || given < Min || given > Max)
        {
            var range = $"{DurationText.Format(Min)} to {DurationText.Format(Max)}";
            addError($"{option}: '{text}': expected {range}, such as {DurationText.Format(Default)}");
        }

        return given;
    }
}
