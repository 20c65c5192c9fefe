using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>Compares the contents of files and units by their digests. Pure.</summary>
internal static class Contents
{
    /// <summary>Says how they differ, as "differs in User="; null where nothing differs that has a meaning.</summary>
    public static string? Difference(HostFact here, HostFact there)
    {
        // Of a file that is not read as settings, there is only the digest of the whole.
        if (!here.Traits.ContainsKey(Traits.Settings) || !there.Traits.ContainsKey(Traits.Settings))
        {
            return here.Digest.Length > 0 && here.Digest != there.Digest ? "differs" : null;
        }

        if (here.Type != "unit")
        {
            return Same(Traits.Settings) || Same(Traits.Essence) ? null : "differs";
        }

        var settings = here.Traits.Keys.Union(there.Traits.Keys).Order(StringComparer.Ordinal)
            .Where(name => name.EndsWith('=')
                && !here.Trait(name).Split(' ').Intersect(there.Trait(name).Split(' ')).Any())
            .ToList();
        return settings.Count > 0 ? $"differs in {string.Join(", ", settings)}" : null;

        bool Same(string trait) => here.Trait(trait) == there.Trait(trait);
    }
}
