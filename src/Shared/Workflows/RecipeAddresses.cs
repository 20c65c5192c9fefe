using System.Globalization;
using System.Net;
using Microkernel.Model.Validation.Rules;

namespace Microkernel.Workflows;

/// <summary>Reads the addresses of all recipes. Each method throws a <see cref="MistakeException"/>.</summary>
internal static class RecipeAddresses
{
    public static IPAddress OfHost(string field, string text) => Addresses.TryParse(text, out var address)
        ? address
        : throw Mistakes.Invalid(field, text, "an IP address, such as 10.30.1.1");

    public static IPNetwork OfNetwork(string field, string text) =>
        Addresses.TryParse(text.Split('/')[0], out _) && IPNetwork.TryParse(text, out var network)
            ? network
            : throw Mistakes.Invalid(field, text, "a network, such as 10.1.4.0/24");

    /// <summary>The address that clients use, with its prefix length if one is given.</summary>
    public static (IPAddress Address, string? PrefixLength) OfService(string? text)
    {
        var parts = (text ?? "").Split('/', 2);
        if (!Addresses.TryParse(parts[0], out var ip))
        {
            throw Mistakes.Invalid("address", text, "an address, such as 10.1.4.150/24");
        }

        if (parts is not [_, var prefix])
        {
            return (ip, null);
        }

        var bits = ip.GetAddressBytes().Length * 8;
        if (!byte.TryParse(prefix, CultureInfo.InvariantCulture, out var length) || length == 0 || length > bits)
        {
            throw Mistakes.Invalid("address", text, $"a prefix length from 1 to {bits}");
        }

        return length < bits - 1 && new IPNetwork(ip, length).BaseAddress.Equals(ip)
            ? throw Mistakes.Invalid("address", text, "the address of a host, not that of its network")
            : (ip, $"{length}");
    }
}
