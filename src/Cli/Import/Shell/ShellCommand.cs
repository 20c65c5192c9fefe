using Microkernel.Import.Sources;

namespace Microkernel.Import.Shell;

/// <summary>A word of a script, at its place.</summary>
internal readonly record struct ShellWord(string Text, int Line, int Column)
{
    /// <summary>Returns the exception that says what is wrong here.</summary>
    public DamagedSourceException Wrong(string why) => new(why, Line, Column);
}

/// <summary>A line of a here-document, or of a command that is not the shell's.</summary>
/// <param name="Text">The line.</param>
/// <param name="Number">Its number in the file, from 1.</param>
/// <param name="Damage">Why a value in it cannot be told; null when all can.</param>
internal readonly record struct ShellLine(string Text, int Number, DamagedSourceException? Damage = null);

/// <summary>A program that a script calls, with the arguments that it gets.</summary>
/// <param name="Words">Name and arguments, without <c>sudo</c> and its like; with a damage, those before it.</param>
/// <param name="Line">The line on which it begins.</param>
internal sealed record ShellCommand(IReadOnlyList<ShellWord> Words, int Line)
{
    /// <summary>Gets the program's name without folders; empty when there is none.</summary>
    public string Program => Words.Count > 0 ? Path.GetFileName(Words[0].Text) : string.Empty;

    /// <summary>Gets the command as the file has it.</summary>
    public string Written { get; init; } = string.Empty;

    /// <summary>Gets its here-document; of a command without words, the lines that are not the shell's.</summary>
    public IReadOnlyList<ShellLine> Input { get; init; } = [];

    /// <summary>Gets whether a pipe or a file is its input.</summary>
    public bool IsFed { get; init; }

    /// <summary>Gets the comments before it.</summary>
    public IReadOnlyList<SourceComment> Comments { get; init; } = [];

    /// <summary>Gets whether it depends on a condition whether it is run.</summary>
    public bool IsConditional { get; init; }

    /// <summary>Gets why its words cannot be told; null when they can.</summary>
    public DamagedSourceException? Damage { get; init; }
}
