using static Microkernel.Import.Shell.ShellSyntax;

namespace Microkernel.Import.Shell;

// Which commands are run: conditions, loops, and the ways out of them.
internal sealed partial class ShellScript
{
    // What is running, the innermost last.
    private readonly List<Block> _blocks = [];

    // Whether the last command succeeded; null where only a run would tell.
    private bool? _succeeded;

    // Whether commands that are not in the file may have changed its variables.
    private bool _hasRunOthers;

    private enum BlockKind
    {
        Branch,
        Repetition,
        Loop,
        Round,
        Function,
        Subshell,
    }

    private bool IsConditional => _blocks.Exists(block => block.IsUncertain);

    private bool IsLeaving => _blocks.Exists(block => block.IsLeft);

    // A repetition is read once, and its later rounds may have other values.
    private bool? Outcome =>
        _hasRunOthers || _blocks.Exists(block => block.Kind == BlockKind.Repetition) ? null : _succeeded;

    private void Within(BlockKind kind, Action run)
    {
        var block = new Block(kind) { IsUncertain = kind is BlockKind.Branch or BlockKind.Repetition };
        var mark = _variables.Mark;
        _blocks.Add(block);
        run();
        _blocks.Remove(block);
        if (kind == BlockKind.Subshell)
        {
            _variables.GoBack(mark);
        }
        else if (block.IsUncertain)
        {
            _variables.GoBack(mark).ToList().ForEach(name => _variables[name] = null);
        }

        _succeeded = kind == BlockKind.Function && !block.IsUncertain ? _succeeded : null;
    }

    private void RunIf(bool? holds, IReadOnlyList<ShellSyntax> body)
    {
        if (holds is null)
        {
            Within(BlockKind.Branch, () => Run(body));
        }
        else if (holds.Value)
        {
            Run(body);
        }
    }

    private void Run(Choice choice)
    {
        bool? isReached = true;
        foreach (var (test, body) in choice.Arms)
        {
            RunIf(isReached, test);
            var holds = test.Count == 0 ? true : Outcome;
            RunIf(isReached & holds, body);
            isReached &= !holds;
        }

        // The status of a function that an arm has returned from stays.
        _succeeded = IsLeaving ? _succeeded : null;
    }

    private void Run(Repetition repetition) => Within(
        BlockKind.Repetition, () => Within(BlockKind.Loop, () => Within(BlockKind.Round, () => Run(repetition.Body))));

    private void Run(Loop loop)
    {
        Count(loop.Name, loop.Words.Sum(word => word.Text.Length + 1));
        var words = new List<ShellWord>();
        var namesFiles = loop.Words.Any(word => word.Text is not ['"' or '\'', ..] && !word.Text.Contains('[')
            && word.Text != "$*" && word.Text.AsSpan().ContainsAny('*', '?'));
        if (namesFiles || Try(() => words.AddRange(loop.Words.SelectMany(_expansion.Arguments))) is not null)
        {
            _variables[loop.Name.Text] = null;
            Run(new Repetition(loop.Body));
            return;
        }

        Within(BlockKind.Loop, () =>
        {
            foreach (var word in words.TakeWhile(_ => !IsLeaving))
            {
                Count(loop.Name, word.Text.Length);
                _variables[loop.Name.Text] = [word.Text];
                Within(BlockKind.Round, () => Run(loop.Body));
            }
        });
    }

    // Leaves so many blocks of a kind. From a block that may not run, the rest of them may be run or not.
    private void Leave(BlockKind kind, int count)
    {
        var outermost = _blocks.FindLastIndex(block => block.Kind is BlockKind.Function or BlockKind.Subshell);
        var target = _blocks.Skip(outermost).Where(block => block.Kind == kind).TakeLast(count).FirstOrDefault();
        if (target is null)
        {
            return;
        }

        var uncertain = _blocks.Skip(_blocks.IndexOf(target) + 1).LastOrDefault(block => block.IsUncertain);
        (uncertain ?? target).IsLeft = true;
        target.IsUncertain |= uncertain is not null;
    }

    private sealed class Block(BlockKind kind)
    {
        public BlockKind Kind => kind;

        /// <summary>Gets or sets whether only a run would tell if the rest of it is reached.</summary>
        public bool IsUncertain { get; set; }

        /// <summary>Gets or sets whether the rest of it is skipped.</summary>
        public bool IsLeft { get; set; }
    }
}
