using Google.Protobuf;
using Microkernel.Model;

namespace Microkernel.Api.Calls;

/// <summary>The limits of a change, which its preview and its recipe have too.</summary>
internal static class RequestLimits
{
    public static void Check(IMessage request, int entries = 0)
    {
        // An apply may prune as many objects as it declares.
        if (entries > 2 * Limits.Objects)
        {
            throw CallErrors.Invalid($"objects: {entries} entries: expected at most {2 * Limits.Objects}");
        }

        var bytes = request.CalculateSize();
        if (bytes > Limits.ApplyBytes)
        {
            throw CallErrors.Invalid(
                $"objects: {bytes} bytes: expected at most {Limits.ApplyBytes}: apply fewer at a time");
        }
    }
}
