using System.Net;
using System.Net.Sockets;

namespace Microkernel.SignIn;

/// <summary>
/// Bounds failed attempts to sign in. An attempt counts from its beginning, so that many at once gain nothing. One
/// address cannot lock a name out for the others.
/// </summary>
internal sealed class AttemptLimit(TimeProvider time)
{
    // Limit: Failed sign-ins for one name from one address.
    public const int PerNameAndAddress = 5;

    // Limit: Failed sign-ins from one address.
    public const int PerAddress = 20;

    // Limit: Failed sign-ins for one name.
    public const int PerName = 50;

    /// <summary>Bounds the memory; it takes 500 addresses to get there.</summary>
    private const int AttemptsMax = 10_000;

    // Limit: How long a failed sign-in counts.
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly List<(string Name, string Address, long Began)> _attempts = [];

    /// <summary>Whether any attempt still counts.</summary>
    public bool IsCounting
    {
        get
        {
            lock (_lock)
            {
                return _attempts is [.., var last] && time.GetElapsedTime(last.Began) < Window;
            }
        }
    }

    /// <summary>Counts an attempt; returns null, or how long to wait where it may not be made.</summary>
    /// <param name="name">The account; empty where the attempt names none.</param>
    /// <param name="origin">Where it comes from.</param>
    public TimeSpan? TryBegin(string name, string origin)
    {
        (name, var address) = KeyOf(name, origin);
        lock (_lock)
        {
            _attempts.RemoveAll(attempt => time.GetElapsedTime(attempt.Began) >= Window);
            var ofName = _attempts.FindAll(attempt => name.Length > 0 && attempt.Name == name);
            TimeSpan?[] waits =
            [
                Wait(ofName.FindAll(attempt => attempt.Address == address), PerNameAndAddress),
                Wait(_attempts.FindAll(attempt => attempt.Address == address), PerAddress),
                Wait(ofName, PerName),
                Wait(_attempts, AttemptsMax),
            ];
            if (waits.Max() is { } wait)
            {
                return wait;
            }

            _attempts.Add((name, address, time.GetTimestamp()));
            return null;
        }
    }

    /// <summary>An attempt succeeded: it no longer counts, nor do the typing errors before it.</summary>
    public void Succeeded(string name, string origin)
    {
        var key = KeyOf(name, origin);
        lock (_lock)
        {
            if (name.Length > 0)
            {
                _attempts.RemoveAll(attempt => (attempt.Name, attempt.Address) == key);
            }
            else if (_attempts.FindLastIndex(attempt => (attempt.Name, attempt.Address) == key) is >= 0 and var last)
            {
                _attempts.RemoveAt(last);
            }
        }
    }

    /// <summary>Directories take names in any case and with blanks, and one host of IPv6 has a whole /64.</summary>
    private static (string Name, string Address) KeyOf(string name, string origin) => (
        name.Trim().ToUpperInvariant(),
        IPAddress.TryParse(origin, out var address) && address.AddressFamily == AddressFamily.InterNetworkV6
            ? Convert.ToHexString(address.GetAddressBytes(), 0, 8)
            : origin);

    private TimeSpan? Wait(List<(string Name, string Address, long Began)> attempts, int max) =>
        attempts.Count < max ? null : Window - time.GetElapsedTime(attempts[^max].Began);
}
