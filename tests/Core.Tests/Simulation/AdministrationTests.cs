using System.Collections;
using Google.Protobuf;
using Google.Protobuf.Reflection;
using Microkernel.Kernel.State;
using Simulation.Cluster.Administration;

namespace Simulation.Tests;

public sealed class AdministrationTests
{
    [Fact]
    public void Call_ThatChangesSomething_IsDrawnOrExcludedWithAReason() => Assert.Empty(ApiSurface.ForgottenCalls());

    [Fact]
    public void Field_OfACallThatIsDrawn_IsDrawnOrExcludedWithAReason()
    {
        var missing = new HashSet<FieldDescriptor>();
        foreach (var call in ApiSurface.Calls)
        {
            Expect(call.InputType);
        }

        // A field that has no values makes the drawer throw.
        var drawer = new MessageDrawer(new Random(1), new ClusterSnapshot { ObjectsRevision = 1 });
        for (var draws = 0; draws < 1_000_000 && missing.Count > 0; draws++)
        {
            Note(drawer.Draw(draws < 5000
                ? ApiSurface.Calls[draws % ApiSurface.Calls.Count].InputType
                : Microkernel.V1.ApplyRequest.Descriptor));
        }
        Assert.Empty(missing.Select(ApiSurface.NameOf));

        void Expect(MessageDescriptor type)
        {
            foreach (var field in ApiSurface.FieldsOf(type).Where(missing.Add))
            {
                if (field is { FieldType: FieldType.Message, IsMap: false }
                    && field.MessageType.File.Package == "microkernel.v1")
                {
                    Expect(field.MessageType);
                }
            }
        }

        void Note(IMessage message)
        {
            var empty = message.Descriptor.Parser.ParseFrom([]);
            foreach (var field in message.Descriptor.Fields.InDeclarationOrder())
            {
                var value = field.Accessor.GetValue(message);
                if (!Equals(value, field.Accessor.GetValue(empty)))
                {
                    missing.Remove(field);
                    (value as IList ?? new[] { value }).OfType<IMessage>().ToList().ForEach(Note);
                }
            }
        }
    }
}
