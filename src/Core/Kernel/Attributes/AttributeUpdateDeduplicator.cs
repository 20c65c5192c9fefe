using Microkernel.Kernel.State;

namespace Microkernel.Kernel.Attributes;

/// <summary>
/// Applies each numbered attribute change of a driver only once. Drivers report it with the operation's result, on
/// their stream, and again on each new stream; meanwhile another node may have set the attribute, and the old value
/// would overwrite that.
/// </summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class AttributeUpdateDeduplicator
{
    private readonly Dictionary<(string Driver, AttributeOfNode At), ulong> _last = [];
    private readonly Dictionary<string, ulong> _streamed = [];
    private Dictionary<string, ulong> _stored = [];

    /// <summary>What the streams of all drivers reported so far: the number of each one's last change.</summary>
    public Dictionary<string, ulong> Streamed => new(_streamed);

    /// <summary>Takes a change in; false when it, or a later one of the attribute, was taken in before.</summary>
    public bool IsNew(string driver, AttributeOfNode at, ulong number)
    {
        if (number == 0)
        {
            return true;
        }

        if (number <= _last.GetValueOrDefault((driver, at)))
        {
            return false;
        }

        _last[(driver, at)] = number;
        return true;
    }

    /// <summary>A stream, which leaves nothing out, has reported all changes up to this one.</summary>
    public void StreamedTo(string driver, ulong number) =>
        _streamed[driver] = Math.Max(number, _streamed.GetValueOrDefault(driver));

    /// <summary>What had been <see cref="Streamed"/> is in the store.</summary>
    public void StoredTo(Dictionary<string, ulong> streamed) => _stored = streamed;

    /// <summary>
    /// The last change of a driver before which nothing is missing in the store; 0 when nothing is known.
    /// </summary>
    public ulong StoredOf(string driver) => _stored.GetValueOrDefault(driver);
}
