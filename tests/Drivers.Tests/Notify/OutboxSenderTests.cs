using Microkernel.Notify.Delivery;
using Microkernel.Notify.V1;
using Microkernel.V1;
using Microsoft.Extensions.Logging.Abstractions;

namespace Microkernel.Notify.Tests;

public sealed class OutboxSenderTests
{
    private readonly ManualTime _time = new();
    private readonly Failures _failures = new(NullLogger.Instance);
    private readonly NotifyState _state = new();
    private readonly Receiver[] _receivers =
        [.. ((string[])["mail", "chat"]).Select(name => new Receiver { Name = name, Spec = new AlertSpec() })];
    private readonly List<string> _tried = [];
    private readonly OutboxSender _sender;
    private bool _mailWorks;
    private DeliveryResult? _firstResult;

    public OutboxSenderTests()
    {
        _sender = new OutboxSender(SendAsync, _failures, _time);
        _state.Outbox.Add(((string[])["1", "2"]).Select(id => new Letter
        {
            Notification = new Notification { Id = id },
            Alerts = { "mail", "chat" },
        }));
    }

    [Fact]
    public void Receiver_IsDown_IsShownHoldsNoOtherUpAndGetsAllInOrderLater()
    {
        Pass(2);
        Assert.Equal(["mail 1", "chat 1", "chat 2"], _tried);
        Assert.Equal([new DeliveryFailure { Alert = "mail", Node = "a", Reason = "refused" }], _state.Failures);

        _mailWorks = true;
        Pass(5);

        Assert.Equal(["mail 1", "chat 1", "chat 2", "mail 1", "mail 2"], _tried);
        Assert.Empty(_state.Outbox);
        Assert.Empty(_state.Failures);
    }

    [Fact]
    public void Outbox_CannotBeStored_IsNotDeliveredTwice()
    {
        _mailWorks = true;
        for (var time = 0; time < 5; time++)
        {
            _sender.Deliver(_state.Outbox, _receivers);
        }

        Assert.Equal(["mail 1", "chat 1", "mail 2", "chat 2"], _tried);
    }

    [Fact]
    public void Receiver_StaysDown_IsTriedOnceAMinute()
    {
        Pass(3600);
        Assert.InRange(_tried.Count, 60, 70);
    }

    [Fact]
    public void Message_IsRefusedForGood_HoldsNoLaterOneBack()
    {
        FailFirst(new(false, "too large") { IsRefused = true });

        Assert.Equal(["mail 1", "chat 1", "mail 2", "chat 2"], _tried);
        Assert.Empty(_state.Outbox);
    }

    [Fact]
    public void Recipient_IsDeferred_AloneGetsTheMessageLater()
    {
        _receivers[0].Spec.Mail = new MailAlert { To = { " a", " b" } };

        FailFirst(new(false, "greylisted") { Deferred = [" b"] });

        Assert.Equal(["mail 1 a b", "chat 1", "mail 2 a b", "chat 2", "mail 1 b"], _tried);
    }

    [Fact]
    public void Receiver_AsksForAPause_GetsIt()
    {
        FailFirst(new(false, "too many") { RetryAfter = TimeSpan.FromMinutes(5) });

        Assert.Equal(["mail 1", "chat 1", "chat 2"], _tried);
    }

    private void FailFirst(DeliveryResult result)
    {
        _mailWorks = true;
        _firstResult = result;
        Pass(120);
    }

    private Task<DeliveryResult> SendAsync(Receiver receiver, Notification message)
    {
        _tried.Add($"{receiver.Name} {message.Id}{string.Concat(receiver.Spec.Mail?.To ?? [])}");
        if (_tried.Count == 1 && _firstResult is not null)
        {
            return Task.FromResult(_firstResult);
        }

        return Task.FromResult(
            receiver.Name == "chat" || _mailWorks ? DeliveryResult.Delivered("ok") : DeliveryResult.Failed("refused"));
    }

    private void Pass(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            _sender.Deliver(_state.Outbox, _receivers);
            _sender.Prune(_state.Outbox, _receivers);
            _failures.Show(_state, "a", _receivers, sends: true);
            _time.Advance(TimeSpan.FromSeconds(1));
        }
    }
}
