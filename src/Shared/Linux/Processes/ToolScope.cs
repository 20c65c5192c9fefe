namespace Microkernel.Linux;

/// <summary>The work on whose behalf <see cref="Tool"/> runs programs, however deep in it that is called.</summary>
internal abstract class ToolScope : IDisposable
{
    private static readonly AsyncLocal<ToolScope?> Ambient = new();

    private volatile bool _ended;

    /// <summary>Begins the scope for the calling method and all that it calls.</summary>
    protected ToolScope()
    {
        Ambient.Value = this;
    }

    /// <summary>Null outside of a scope, and in background work that has outlived the scope which began it.</summary>
    public static ToolScope? Current => Ambient.Value is { _ended: false } scope ? scope : null;

    /// <summary>Whether the work may change something.</summary>
    public abstract bool Changes { get; }

    /// <summary>Records a program that is about to start.</summary>
    public abstract IRecordedProgram Record();

    public void Dispose() => _ended = true;
}
