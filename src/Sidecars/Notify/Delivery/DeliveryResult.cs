namespace Microkernel.Notify.Delivery;

/// <summary>What came of one attempt.</summary>
/// <param name="IsDelivered">Whether the receiver has it, as far as that can be known.</param>
/// <param name="Text">For people: its answer, or why not.</param>
internal sealed record DeliveryResult(bool IsDelivered, string Text)
{
    public static DeliveryResult Delivered(string answer) => new(true, answer);

    public static DeliveryResult Failed(string reason) => new(false, reason);
}
