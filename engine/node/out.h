#pragma once

#include "engine/node/effects.h"

#include <fmt/format.h>
#include <string>
#include <utility>

namespace lightcone::node {

/// Collects the effects of a step of protocol P, in order.
template <class P>
class Out : public Marker
{
public:
    explicit Out(Effects& effects, Notes notes = Notes::Read, MarkSink* marks = nullptr)
        : Marker(marks)
        , m_effects(&effects)
        , m_notes(notes)
    {
    }

    /// Sends a P::Message or one of its alternatives. write() and reply() likewise accept an
    /// alternative of P::Write and P::Reply.
    template <class Message = typename P::Message>
    void send(NodeId to, Message&& message, Leaves leaves = Leaves::Durable)
    {
        addSend(*m_effects, to, makePayloadOf<typename P::Message>(std::forward<Message>(message)),
                leaves);
    }

    /// Sends a message that is part of a client's operation, with the time left until the client
    /// gives up. The receiver finds the deadline in Moment::deadline.
    template <class Message = typename P::Message>
    void sendWithin(Duration timeLeft, NodeId to, Message&& message,
                    Leaves leaves = Leaves::Durable)
    {
        send(to, std::forward<Message>(message), leaves);
        std::get<Send>(m_effects->back()).timeLeft = timeLeft;
    }

    /// Sends the message to each of the nodes. All receivers share one payload.
    template <class Nodes, class Message = typename P::Message>
    void broadcast(const Nodes& nodes, Message&& message, Leaves leaves = Leaves::Durable)
    {
        const auto payload = makePayloadOf<typename P::Message>(std::forward<Message>(message));
        for (const NodeId to : nodes) {
            addSend(*m_effects, to, payload, leaves);
        }
    }

    void arm(typename P::Timer timer, Duration after, std::uint64_t about = 0)
    {
        addArm(*m_effects, {timerKind(timer), about}, after);
    }

    void disarm(typename P::Timer timer, std::uint64_t about = 0)
    {
        addDisarm(*m_effects, {timerKind(timer), about});
    }

    template <class Record = typename P::Write>
    void write(Record&& record, Sync sync = Sync::Forced)
    {
        addWrite(*m_effects, makePayloadOf<typename P::Write>(std::forward<Record>(record)), sync);
    }

    template <class Body = typename P::Reply>
    void reply(RequestId request, Body&& body, Leaves leaves = Leaves::Durable)
    {
        addReply(*m_effects, request, Answer::Done,
                 makePayloadOf<typename P::Reply>(std::forward<Body>(body)), leaves);
    }

    /// Tells the client to ask the node `to`. Pass NodeId{} if no better node is known; the client
    /// then picks another node itself.
    void redirect(RequestId request, NodeId to)
    {
        addReply(*m_effects, request, Answer::Redirected, makePayload(Redirect{to}),
                 Leaves::Durable);
    }

    /// Tells the client that the request was not and will not be executed.
    void refuse(RequestId request, std::string reason)
    {
        addReply(*m_effects, request, Answer::Refused, makePayload(Refusal{std::move(reason)}),
                 Leaves::Durable);
    }

    template <class... Args>
    void note(fmt::format_string<Args...> format, Args&&... args)
    {
        addNote(*m_effects, m_notes, formatText(format), fmt::make_format_args(args...));
    }

    /// Records why this step refuses another node's message: "its log is longer". See node::Reason.
    template <class... Args>
    void refusesBecause(fmt::format_string<Args...> format, Args&&... args)
    {
        addReason(*m_effects, m_notes, Reason::Kind::Refuses, formatText(format),
                  fmt::make_format_args(args...));
    }

    /// Records why this step ignores its message: "the term is over". See node::Reason.
    template <class... Args>
    void ignoresBecause(fmt::format_string<Args...> format, Args&&... args)
    {
        addReason(*m_effects, m_notes, Reason::Kind::Ignores, formatText(format),
                  fmt::make_format_args(args...));
    }

private:
    static std::uint16_t timerKind(typename P::Timer timer)
    {
        return static_cast<std::uint16_t>(describe::indexOf(timer));
    }

    Effects* m_effects;
    Notes m_notes;
};

} // namespace lightcone::node
