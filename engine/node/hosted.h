#pragma once

#include "engine/kv/operation.h"
#include "engine/node/fingerprint.h"
#include "engine/node/out.h"
#include "engine/node/parameters.h"
#include "engine/node/protocol.h"

#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>

#include <concepts>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <type_traits>
#include <utility>

namespace lightcone::node {

/// A node's identity and setup, passed to the protocol's constructor.
template <class P>
struct Seat
{
    NodeId self;
    SetupPtr setup;

    [[nodiscard]] const typename P::Parameters& parameters() const
    {
        return *static_cast<const typename P::Parameters*>(setup->typed.get());
    }
    [[nodiscard]] const std::vector<Member>& members() const { return setup->members; }
};

/// What a protocol's author writes: a copyable class with these types and handlers.
/// - Message, Request, Reply, Write: std::variant of described structs (Reply may be one struct);
/// - Timer: a described enum; Parameters, Durable: described structs;
/// - Durable: what survives a crash, with void apply(const Write&); a described value;
/// - the class itself is described: every member that is state, private ones too;
/// - a constructor P(Seat<P>), the handlers below, and static functions:
///   Card card() (texts and ranges; type information and invariants are added automatically),
///   Result<std::vector<Member>> members(const Parameters&); the card's ranges are already checked,
///   std::vector<std::unique_ptr<Invariant>> invariants(const SetupPtr&).
/// It may have a Session: see RemembersAnswers. A request type may provide its card: see
/// describe::CommandHelp.
template <class P>
concept ProtocolClass = std::copy_constructible<P> && std::constructible_from<P, Seat<P>>
    && requires(P p, const Moment& moment, NodeId from, const typename P::Durable& durable,
                typename P::Durable& disk, const typename P::Message& message,
                const typename P::Request& request, const typename P::Write& write,
                const typename P::Parameters& parameters, Out<P>& out) {
           p.onStart(moment, durable, out);
           p.onMessage(moment, from, message, out);
           p.onRequest(moment, RequestId{}, request, out);
           disk.apply(write);
           { P::card() } -> std::same_as<Card>;
           { P::members(parameters) } -> std::same_as<Result<std::vector<Member>>>;
           { P::invariants(SetupPtr{}) } -> std::same_as<std::vector<std::unique_ptr<Invariant>>>;
       };

/// A protocol whose clients keep a Session: a described struct that starts empty. Its hear() learns
/// from each reply, and its ask() adds that knowledge to a request.
template <class P>
concept RemembersAnswers =
    requires(typename P::Session session, const typename P::Session& known,
             const typename P::Request& request, const typename P::Reply& reply) {
        session.hear(request, reply);
        { known.ask(request) } -> std::same_as<typename P::Request>;
    };

/// Returns true if the reply has a kv::Outcome in its field `outcome`, and that outcome means that
/// the client's session is lost.
template <class Reply>
bool endsSession(const Reply& reply)
{
    if constexpr (describe::AnyVariant<Reply>) {
        return std::visit([](const auto& held) { return endsSession(held); }, reply);
    } else if constexpr (requires {
                             requires std::same_as<decltype(reply.outcome), kv::Outcome>;
                         }) {
        // A client's newest operation is stale only if an earlier client had the same id.
        return reply.outcome == kv::Outcome::Expired || reply.outcome == kv::Outcome::Stale;
    } else {
        return false;
    }
}

template <class P>
class HostedDisk final : public Disk
{
public:
    using Durable = typename P::Durable;

    HostedDisk() = default;
    explicit HostedDisk(Durable durable)
        : m_durable(std::move(durable))
    {
    }

    [[nodiscard]] const Durable& durable() const { return m_durable; }

    /// Write access, only for the code that creates this disk.
    [[nodiscard]] Durable& unfinished() { return m_durable; }

    [[nodiscard]] std::unique_ptr<Disk> clone() const override
    {
        return std::make_unique<HostedDisk>(m_durable);
    }
    void apply(const Payload& write) override
    {
        m_durable.apply(payloadAs<typename P::Write>(write));
    }
    [[nodiscard]] describe::Value describe() const override { return describe::toValue(m_durable); }
    void encode(Bytes& out) const override
    {
        ByteWriter writer(out);
        describe::encode(m_durable, writer);
    }

private:
    Durable m_durable{};
};

template <class P>
class HostedNode final : public Node
{
public:
    explicit HostedNode(P machine)
        : m_machine(std::move(machine))
    {
    }

    [[nodiscard]] const P& machine() const { return m_machine; }

    /// Write access, only for the code that creates this node.
    [[nodiscard]] P& unfinished() { return m_machine; }

    [[nodiscard]] std::unique_ptr<Node> clone() const override
    {
        return std::make_unique<HostedNode>(m_machine);
    }

    void onStart(const Moment& moment, const Disk& disk, Effects& effects) override
    {
        check(typeid(disk) == typeid(HostedDisk<P>), "a disk of this protocol");
        Out<P> out(effects, moment.notes, moment.marks);
        m_machine.onStart(moment, static_cast<const HostedDisk<P>&>(disk).durable(), out);
    }

    void onMessage(const Moment& moment, NodeId from, const Payload& message,
                   Effects& effects) override
    {
        Out<P> out(effects, moment.notes, moment.marks);
        m_machine.onMessage(moment, from, payloadAs<typename P::Message>(message), out);
    }

    void onTimer(const Moment& moment, TimerId timer, Effects& effects) override
    {
        Out<P> out(effects, moment.notes, moment.marks);
        const auto kind = describe::enumeratorAt<typename P::Timer>(timer.kind);
        check(kind.has_value(), "a timer of this protocol");
        if constexpr (requires { m_machine.onTimer(moment, *kind, timer.about, out); }) {
            m_machine.onTimer(moment, *kind, timer.about, out);
        } else {
            m_machine.onTimer(moment, *kind, out);
        }
    }

    void onRequest(const Moment& moment, RequestId id, const Payload& request,
                   Effects& effects) override
    {
        Out<P> out(effects, moment.notes, moment.marks);
        m_machine.onRequest(moment, id, payloadAs<typename P::Request>(request), out);
    }

    [[nodiscard]] describe::Value describe() const override { return describe::toValue(m_machine); }
    [[nodiscard]] describe::Value field(std::string_view name) const override
    {
        return describe::fieldToValue(m_machine, name);
    }
    void encode(Bytes& out) const override
    {
        ByteWriter writer(out);
        describe::encode(m_machine, writer);
    }
    [[nodiscard]] describe::Object object() const override
    {
        return {&describe::layoutOf<P>(), &m_machine};
    }

private:
    P m_machine;
};

/// Returns the typed state machine of a node, for the protocol's invariants and tests.
template <class P>
inline const P& machineOf(const Node& node)
{
    check(typeid(node) == typeid(HostedNode<P>), "a node of the expected protocol");
    return static_cast<const HostedNode<P>&>(node).machine();
}

template <class P>
const typename P::Durable& durableOf(const Disk& disk)
{
    check(typeid(disk) == typeid(HostedDisk<P>), "a disk of the expected protocol");
    return static_cast<const HostedDisk<P>&>(disk).durable();
}

template <class Checker>
concept NeedsWholeRun = requires { requires Checker::needsWholeRun; };

/// Adapts a checker to the Invariant interface. A checker is a copyable class with
/// `std::optional<std::string> observe(const Observation&)`. A checker that could report a false
/// violation after a gap in the run declares `static constexpr bool needsWholeRun = true;`.
template <class Checker>
class HostedInvariant final : public Invariant
{
public:
    HostedInvariant(InvariantCard card, Checker checker)
        : m_checker(std::move(checker))
    {
        card.needsWholeRun = NeedsWholeRun<Checker>;
        m_card = std::make_shared<const InvariantCard>(std::move(card));
    }

    [[nodiscard]] const InvariantCard& card() const override { return *m_card; }
    [[nodiscard]] std::unique_ptr<Invariant> clone() const override
    {
        return std::make_unique<HostedInvariant>(*this);
    }
    [[nodiscard]] std::optional<std::uint64_t> fingerprint() const override
    {
        if constexpr (HasFingerprint<Checker>) {
            return fingerprintOf(m_checker);
        }
        return std::nullopt;
    }
    [[nodiscard]] std::optional<std::string> observe(const Observation& observation) override
    {
        return m_checker.observe(observation);
    }

private:
    std::shared_ptr<const InvariantCard> m_card;
    Checker m_checker;
};

/// The types that a protocol's card describes.
struct CardTypes
{
    const describe::Layout& state;
    const describe::Layout& message;
    const describe::Layout& request;
    const describe::Layout& reply;
    const describe::Layout& write;
    const describe::Layout& timer;
};

/// Completes a card from the types: adds shapes, default values, timer names, and the cards that
/// request types provide. `request` points to a value of the request type, which this function
/// overwrites. Throws if a parameter or a request has no card; the message names the item.
void completeCard(Card&, const CardTypes&, const describe::Value& defaults, void* request);

/// Creates a setup with the members from P::members(). Ranges are not checked.
template <class P>
Result<SetupPtr> makeSetup(std::shared_ptr<const typename P::Parameters> parameters)
{
    auto members = P::members(*parameters);
    if (!members) {
        return members.error();
    }
    auto setup = std::make_shared<Setup>();
    setup->members = std::move(*members);
    setup->parameters = describe::toValue(*parameters);
    setup->typed = std::move(parameters);
    return SetupPtr(std::move(setup));
}

/// Fills a blank payload from a value or from encoded bytes.
Result<PayloadPtr> filledPayload(const BlankPayload&, const describe::Value&);
Result<PayloadPtr> filledPayload(const BlankPayload&, BytesView);

/// Implements the Protocol interface for a protocol class P. Each protocol() in
/// engine/protocols/<name>/protocol.cpp returns such an object.
template <ProtocolClass P>
class Hosted : public Protocol
{
public:
    Hosted()
        : m_card(P::card())
    {
        typename P::Request request{};
        completeCard(
            m_card,
            {describe::layoutOf<P>(), describe::layoutOf<typename P::Message>(),
             describe::layoutOf<typename P::Request>(), describe::layoutOf<typename P::Reply>(),
             describe::layoutOf<typename P::Write>(), describe::layoutOf<typename P::Timer>()},
            describe::toValue(typename P::Parameters{}), &request);
        if (!m_card.invariants.empty()) {
            return;
        }
        // Invariants may look at the setup.
        if (const auto made = makeSetup<P>(std::make_shared<const typename P::Parameters>())) {
            for (const auto& invariant : P::invariants(*made)) {
                m_card.invariants.push_back(invariant->card());
            }
        }
    }

    [[nodiscard]] const Card& card() const override { return m_card; }

    [[nodiscard]] Result<SetupPtr> setup(const describe::Value& parameters) const override
    {
        auto typed = std::make_shared<typename P::Parameters>();
        if (auto wrong = describe::assign(parameters, *typed)) {
            return std::move(*wrong);
        }
        if (const auto inside = checkRanges(m_card, describe::toValue(*typed)); !inside) {
            return inside.error();
        }
        return makeSetup<P>(std::move(typed));
    }

    [[nodiscard]] std::unique_ptr<Node> makeNode(NodeId self, const SetupPtr& setup) const override
    {
        return std::make_unique<HostedNode<P>>(P(Seat<P>{self, setup}));
    }

    [[nodiscard]] std::unique_ptr<Disk> makeDisk() const override
    {
        return std::make_unique<HostedDisk<P>>();
    }

    [[nodiscard]] std::vector<std::unique_ptr<Invariant>>
    invariants(const SetupPtr& setup) const override
    {
        return P::invariants(setup);
    }

    [[nodiscard]] Result<std::unique_ptr<Node>>
    restoreNode(NodeId self, const SetupPtr& setup, const describe::Value& state) const override
    {
        auto node = std::make_unique<HostedNode<P>>(P(Seat<P>{self, setup}));
        if (auto wrong = describe::assign(state, node->unfinished())) {
            return std::move(*wrong);
        }
        return std::unique_ptr<Node>(std::move(node));
    }

    /// Copies the described members directly. The copies share large data, which would take seconds
    /// to convert to a describe::Value.
    [[nodiscard]] Result<std::unique_ptr<Node>> reseat(NodeId self, const SetupPtr& setup,
                                                       const Node& node) const override
    {
        if constexpr (std::is_copy_assignable_v<P>) {
            using Members = boost::describe::describe_members<P, boost::describe::mod_any_access>;
            P machine(Seat<P>{self, setup});
            const auto& old = machineOf<P>(node);
            boost::mp11::mp_for_each<Members>(
                [&](auto member) { machine.*member.pointer = old.*member.pointer; });
            return std::unique_ptr<Node>(std::make_unique<HostedNode<P>>(std::move(machine)));
        } else {
            return Protocol::reseat(self, setup, node);
        }
    }

    [[nodiscard]] Result<std::unique_ptr<Disk>>
    restoreDisk(const describe::Value& value) const override
    {
        auto disk = std::make_unique<HostedDisk<P>>();
        if (auto wrong = describe::assign(value, disk->unfinished())) {
            return std::move(*wrong);
        }
        return std::unique_ptr<Disk>(std::move(disk));
    }

    [[nodiscard]] Result<std::unique_ptr<Disk>> disk(BytesView bytes) const override
    {
        auto disk = std::make_unique<HostedDisk<P>>();
        if (auto wrong = describe::decodeWhole(bytes, disk->unfinished())) {
            return std::move(*wrong);
        }
        return std::unique_ptr<Disk>(std::move(disk));
    }

    [[nodiscard]] Result<PayloadPtr> payload(PayloadRole role,
                                             const describe::Value& value) const override
    {
        return filledPayload(blank(role), value);
    }

    [[nodiscard]] Result<PayloadPtr> payload(PayloadRole role, BytesView bytes) const override
    {
        return filledPayload(blank(role), bytes);
    }

    [[nodiscard]] bool isLargeCompaction(const Payload& write) const override
    {
        if constexpr (requires { &P::Durable::isLargeCompaction; }) {
            return P::Durable::isLargeCompaction(payloadAs<typename P::Write>(write));
        }
        return false;
    }

    [[nodiscard]] PayloadPtr remember(PayloadPtr session, const Payload& request,
                                      const Payload& reply) const override
    {
        if constexpr (RemembersAnswers<P>) {
            auto next = session ? payloadAs<typename P::Session>(*session) : typename P::Session{};
            next.hear(payloadAs<typename P::Request>(request), payloadAs<typename P::Reply>(reply));
            return makePayload(std::move(next));
        }
        return session;
    }

    [[nodiscard]] PayloadPtr recall(const PayloadPtr& session, PayloadPtr request) const override
    {
        if constexpr (RemembersAnswers<P>) {
            if (session) {
                return makePayload(payloadAs<typename P::Session>(*session).ask(
                    payloadAs<typename P::Request>(*request)));
            }
        }
        return request;
    }

    [[nodiscard]] bool saysSessionIsLost(const Payload& reply) const override
    {
        const auto* typed = payloadIf<typename P::Reply>(&reply);
        return typed != nullptr && endsSession(*typed);
    }

private:
    static BlankPayload blank(PayloadRole role)
    {
        switch (role) {
        case PayloadRole::Message:
            return blankPayload<typename P::Message>();
        case PayloadRole::Request:
            return blankPayload<typename P::Request>();
        case PayloadRole::Reply:
            return blankPayload<typename P::Reply>();
        case PayloadRole::Write:
            return blankPayload<typename P::Write>();
        }
        checkFailed("a known payload role", BOOST_CURRENT_LOCATION);
    }

    Card m_card;
};

} // namespace lightcone::node
