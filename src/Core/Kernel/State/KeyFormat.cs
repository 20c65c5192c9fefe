namespace Microkernel.Kernel.State;

/// <summary>Converts between the key of a row and its key in the store.</summary>
internal abstract class KeyFormat<TKey>
{
    public abstract string Format(string prefix, TKey key);

    public abstract bool TryParse(string prefix, string storeKey, out TKey key);
}

/// <summary>The formats of keys.</summary>
internal static class KeyFormat
{
    /// <summary>All that follows the prefix.</summary>
    public static readonly KeyFormat<string> Name = new Text(hasPrefix: false);

    /// <summary>The whole key in the store.</summary>
    public static readonly KeyFormat<string> StoreKey = new Text(hasPrefix: true);

    public static readonly KeyFormat<ResourceOnNode> NodeAndResource =
        new Pair<ResourceOnNode>(at => $"{at.Node}/{at.Resource}", (node, resource) => new(node, resource));

    public static readonly KeyFormat<AttributeOfNode> NodeAndAttribute =
        new Pair<AttributeOfNode>(at => $"{at.Node}/{at.Name}", (node, name) => new(node, name));

    private sealed class Text(bool hasPrefix) : KeyFormat<string>
    {
        public override string Format(string prefix, string key) => hasPrefix ? key : prefix + key;

        public override bool TryParse(string prefix, string storeKey, out string key)
        {
            key = hasPrefix ? storeKey : storeKey[prefix.Length..];
            return true;
        }
    }

    private sealed class Pair<TKey>(Func<TKey, string> join, Func<string, string, TKey> create) : KeyFormat<TKey>
        where TKey : struct
    {
        public override string Format(string prefix, TKey key) => prefix + join(key);

        public override bool TryParse(string prefix, string storeKey, out TKey key)
        {
            var slash = storeKey.IndexOf('/', prefix.Length);
            key = slash < 0 ? default : create(storeKey[prefix.Length..slash], storeKey[(slash + 1)..]);
            return slash >= 0;
        }
    }
}
