using Etcdserverpb;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Objects;

/// <summary>Turns changes of objects, which may give them other names, into writes.</summary>
internal static class ObjectWrites
{
    public static IEnumerable<RequestOp> Of(IEnumerable<(Object Old, Object New)> changes)
    {
        foreach (var (old, next) in changes)
        {
            if (old.Name() != next.Name())
            {
                yield return Tables.Objects.Delete(ObjectCodec.Key(old));
            }

            var stored = next.Clone();
            stored.Metadata.Revision = 0;
            if (!old.Spec()!.SaysTheSameAs(next.Spec()!))
            {
                stored.Metadata.Generation++;
            }

            yield return Tables.Objects.Put(ObjectCodec.Key(stored), stored);
        }
    }
}
