using Microkernel.Import.Sources;

namespace Microkernel.Import.Shell;

/// <summary>A piece of a script as it is written: its words still have their quotes and variables.</summary>
internal abstract record ShellSyntax
{
    /// <summary>Assignments, a name and arguments.</summary>
    public sealed record Simple(List<ShellWord> Words, ShellDocument? Input, IReadOnlyList<SourceComment> Comments)
        : ShellSyntax
    {
        /// <summary>Gets whether a pipe or a file is its input.</summary>
        public bool IsFed { get; init; }
    }

    /// <summary>Lines in another language, which stand between the shell's commands.</summary>
    public sealed record Foreign(IReadOnlyList<ShellLine> Lines, IReadOnlyList<SourceComment> Comments) : ShellSyntax;

    /// <summary>Commands that are run in a shell of their own, so that their variables do not last.</summary>
    public sealed record Subshell(IReadOnlyList<ShellSyntax> Body) : ShellSyntax;

    /// <summary><c>if</c> or <c>case</c>: the first arm whose test succeeds, or that has none, is run.</summary>
    public sealed record Choice(IReadOnlyList<(List<ShellSyntax> Test, List<ShellSyntax> Body)> Arms) : ShellSyntax;

    /// <summary>Commands that are run only after a success, or only after a failure.</summary>
    public sealed record Chained(bool AfterSuccess, IReadOnlyList<ShellSyntax> Body) : ShellSyntax;

    /// <summary>Turns the last success into a failure, and the reverse.</summary>
    public sealed record Negation : ShellSyntax;

    /// <summary>What stands in <c>[[ ]]</c>. Without words, its outcome is not known.</summary>
    public sealed record Comparison(IReadOnlyList<ShellWord> Words) : ShellSyntax;

    /// <summary>The test of an arm of <c>case</c>.</summary>
    public sealed record Patterns(ShellWord Subject, IReadOnlyList<ShellWord> Words) : ShellSyntax;

    /// <summary><c>(( ))</c>, with the variables that it sets.</summary>
    public sealed record Arithmetic(IReadOnlyList<string> Changed) : ShellSyntax;

    /// <summary>The body of a loop whose rounds are not known, as of <c>while</c>.</summary>
    public sealed record Repetition(IReadOnlyList<ShellSyntax> Body) : ShellSyntax;

    /// <summary>A loop over words.</summary>
    public sealed record Loop(ShellWord Name, IReadOnlyList<ShellWord> Words, IReadOnlyList<ShellSyntax> Body)
        : ShellSyntax;

    /// <summary>The definition of a function.</summary>
    public sealed record Function(ShellWord Name, IReadOnlyList<ShellSyntax> Body) : ShellSyntax;
}

/// <summary>A here-document. Its lines follow the line of its command, so they are filled in later.</summary>
/// <param name="End">The word that ends it.</param>
/// <param name="Expands">Whether variables in it are replaced.</param>
internal sealed record ShellDocument(string End, bool Expands)
{
    public List<ShellLine> Lines { get; } = [];
}
