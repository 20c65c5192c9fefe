using System.Security.Cryptography;
using System.Text;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Drbd.Volumes;

/// <summary>
/// Gives a running volume the secret that is due. DRBD checks it only when it connects, so nothing is interrupted. If
/// it connects while only one host has changed, both sides give up. So each tries again until the two have agreed.
/// </summary>
internal sealed class VolumeSecret(string volume)
{
    private string _applied = "";
    private string? _ofPeer;
    private bool _wasAgreed;

    /// <summary>Whether it stands alone for another reason than a secret, such as an operator's command.</summary>
    private bool _staysAlone = true;

    /// <summary>Tells the other host which secret this one uses, without giving it away.</summary>
    public AttributeChange Attribute => new() { Name = Name, Value = _applied };

    private string Name => $"secret:{volume}";

    /// <summary>Notes the secret with which DRBD was brought up.</summary>
    public void Start(string secret) => (_applied, _wasAgreed, _staysAlone) = (FingerprintOf(secret), true, false);

    /// <summary>Renews it if it has changed or may have been refused. The renewal is told whether to connect.</summary>
    public async Task FollowAsync(string secret, NodeFacts? peer, bool isAlone, Func<bool, Task> renew)
    {
        var own = FingerprintOf(secret);
        var ofPeer = peer?.Attributes.GetValueOrDefault(Name) is [_, ..] reported ? reported : _ofPeer;
        var isAgreed = own == _applied && own == (ofPeer ?? own);
        // A refusal can come just after the change that ends the disagreement.
        _staysAlone = isAlone && (_staysAlone || (isAgreed && _wasAgreed));
        var mayBeRefused = isAlone && !_staysAlone;
        if (own != _applied || mayBeRefused)
        {
            await renew(mayBeRefused);
        }

        (_applied, _ofPeer, _wasAgreed) = (own, ofPeer, isAgreed);
    }

    private static string FingerprintOf(string secret) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)), 0, 4);
}
