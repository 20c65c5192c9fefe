namespace Microkernel.Notify.Delivery;

/// <summary>What came of one attempt.</summary>
/// <param name="IsDelivered">Whether the receiver has it, as far as that can be known.</param>
/// <param name="Text">For people: its answer, or why not.</param>
internal sealed record DeliveryResult(bool IsDelivered, string Text)
{
    /// <summary>A script's last line, which only the host's log may show.</summary>
    public string Output { get; init; } = "";

    /// <summary>Whether the receiver works, but will never take this message as it is.</summary>
    public bool IsRefused { get; init; }

    /// <summary>The recipients that the server has put off. All others are dealt with.</summary>
    public IReadOnlyList<string> Deferred { get; init; } = [];

    /// <summary>How long the receiver wants to be left alone.</summary>
    public TimeSpan RetryAfter { get; init; }

    public static DeliveryResult Delivered(string answer) => new(true, answer);

    public static DeliveryResult Failed(string reason) => new(false, reason);
}
