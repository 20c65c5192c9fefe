namespace Microkernel.Model;

/// <summary>An input cannot be taken as it is.</summary>
/// <param name="name">The file, or "stdin".</param>
/// <param name="reason">What is wrong with it.</param>
public sealed class BadInputException(string name, string reason) : IOException($"{name}: {reason}")
{
    /// <summary>Gets what is wrong, without the name of the input.</summary>
    public string Reason => reason;
}
