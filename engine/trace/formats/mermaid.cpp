#include "engine/describe/printable.h"
#include "engine/trace/formats/late_messages.h"
#include "engine/trace/formats/text/event_text_formatter.h"
#include "engine/trace/formats/writers.h"
#include "engine/trace/index.h"
#include "engine/trace/late_record.h"
#include "engine/trace/logged.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <map>
#include <set>

namespace lightcone::trace::formats {

namespace {

/// Returns true if `rest` begins with a word that Mermaid interprets even inside a text.
bool beginsMermaidWord(std::string_view rest, bool isFirst)
{
    constexpr std::array<std::string_view, 3> wraps{":", "wrap:", "nowrap:"};
    // After "style" and "classDef", Mermaid mistakes an entity for a colour and drops its
    // semicolon. It also treats a backslash followed by "n" as a line break.
    return rest.starts_with("style") || rest.starts_with("classDef") || rest.starts_with("\\n")
        || (isFirst
            && std::ranges::any_of(wraps, [&](auto word) { return rest.starts_with(word); }));
}

/// Says why a message is lost.
std::string lossText(const Event& drop, const EventTextFormatter& formatter)
{
    if (isDeliveryUnknown(drop)) {
        return formatter.detail(drop);
    }
    switch (static_cast<DropReason>(drop.detail)) {
    case DropReason::Cut:
        return "lost: the link is cut";
    case DropReason::Down:
        return "lost: the receiver is down";
    case DropReason::Loss:
    case DropReason::Rule:
    case DropReason::Hand:
        return "lost";
    }
    return "lost: " + formatter.detail(drop);
}

class MermaidWriter
{
public:
    MermaidWriter(const ExportRange& excerpt, std::ostream& out)
        : m_excerpt(&excerpt)
        , m_out(&out)
        , m_formatter(excerpt.trace->about())
        , m_index(TracePtr(TracePtr{}, excerpt.trace))
    {
        m_index.readEvents();
    }

    Result<void> write()
    {
        put("sequenceDiagram\n");
        const auto& about = m_excerpt->trace->about();
        for (const auto& member : about.members) {
            declare(member.id, "participant");
        }
        for (std::uint32_t i = 1; i <= about.clients.size(); ++i) {
            declare(clientId(i), "actor");
        }
        // Nodes that are not listed as members or clients must also be declared before the first
        // line.
        for (const auto node : m_index.nodes()) {
            declare(node, isClient(node) ? "actor" : "participant");
        }
        findLateMessages();
        auto done = forEachExported(*m_excerpt, *m_out, [this](EventId id, const Event& event) {
            if (event.kind != Kind::Note || !event.cause || event.cause != m_titledStep) {
                line(id, event);
                noteTitle(id, event);
            }
        });
        if (done && m_characters > maxMermaidCharacters && m_excerpt->onTooLong) {
            m_excerpt->onTooLong(m_characters, maxMermaidCharacters);
        }
        return done;
    }

private:
    void put(std::string_view text)
    {
        *m_out << text;
        m_characters += static_cast<std::size_t>(std::ranges::count_if(
            text, [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }));
    }

    static std::string participant(NodeId node)
    {
        return isClient(node) ? fmt::format("c{}", node.value - firstClient)
                              : fmt::format("n{}", node.value);
    }

    void declare(NodeId node, std::string_view how)
    {
        if (node && m_declared.emplace(node, true).second) {
            put(fmt::format("    {} {} as {}\n", how, participant(node),
                            mermaidText(m_formatter.name(node))));
        }
    }

    void note(NodeId node, const std::string& text)
    {
        if (node) {
            declare(node, "participant");
            put(fmt::format("    Note over {}: {}\n", participant(node), mermaidText(text)));
        } else if (!m_declared.empty()) {
            const auto first = m_declared.begin()->first;
            const auto last = m_declared.rbegin()->first;
            put(first == last
                    ? fmt::format("    Note over {}: {}\n", participant(first), mermaidText(text))
                    : fmt::format("    Note over {},{}: {}\n", participant(first),
                                  participant(last), mermaidText(text)));
        }
    }

    void noteLogLine(const Event& event)
    {
        if (const auto text = EventTextFormatter::logLine(event); !text.empty()) {
            note(event.node, text);
        }
    }

    void arrow(NodeId from, std::string_view how, NodeId to, const std::string& text)
    {
        declare(from, "participant");
        declare(to, "participant");
        put(fmt::format("    {}{}{}: {}\n", participant(from), how, participant(to),
                        mermaidText(text)));
    }

    /// Titles are costly, so they end where the diagram becomes too long for Mermaid to draw.
    void noteTitle(EventId id, const Event& event)
    {
        if (!m_excerpt->titleOf || m_characters > maxMermaidCharacters
            || (!isStep(event) && event.kind != Kind::Sync)) {
            return;
        }
        if (const auto title = m_excerpt->titleOf(id); !title.empty()) {
            note(event.node, title);
            m_titledStep = id;
        }
    }

    void findLateMessages()
    {
        LateMessageFinder finder(*m_excerpt->trace);
        for (auto id = m_excerpt->first; id <= m_excerpt->last; ++id.value) {
            if (finder.read(id)) {
                m_late.insert((*m_excerpt->trace)[id].cause);
            }
        }
    }

    [[nodiscard]] std::string givenLabelOf(EventId id) const
    {
        return m_excerpt->labelOf ? m_excerpt->labelOf(id) : std::string();
    }

    [[nodiscard]] std::string messageText(EventId id, const Event& event) const
    {
        const auto label = givenLabelOf(id);
        return label.empty() ? m_formatter.payloadSummary(event) : label;
    }

    /// Writes what the departure of a message needs. A message is drawn at its Deliver or Drop
    /// event, and here only if that event is not exported.
    void departure(EventId id, const Event& event)
    {
        const auto& trace = *m_excerpt->trace;
        const auto end = m_index.endOf(id);
        const bool isCopy = event.kind == Kind::Duplicate;
        if (!end || end > m_excerpt->last) {
            arrow(event.node, "-)", event.peer,
                  messageText(id, event) + (isCopy ? " (a copy, in flight)" : " (in flight)"));
        } else if (m_excerpt->filter && !m_excerpt->filter(end, trace[end])) {
            arrival(end, trace[end]);
        } else if (m_late.contains(id)) {
            note(event.node,
                 fmt::format("{} to {} leaves now{}: {}", isCopy ? "a copy" : "a message",
                             m_formatter.name(event.peer),
                             trace[end].kind == Kind::Deliver ? ", and arrives late"
                                                              : ", and is lost later",
                             messageText(id, event)));
        }
    }

    void arrival(EventId id, const Event& event)
    {
        const bool isLate = m_late.contains(event.cause);
        const auto text = messageText(id, event);
        if (event.kind == Kind::Drop) {
            arrow(event.node, isDeliveryUnknown(event) ? "--)" : "--x", event.peer,
                  fmt::format("{} ({}{})", text, isLate ? "late, and " : "",
                              lossText(event, m_formatter)));
        } else if (isInferred(*m_excerpt->trace, id)) {
            arrow(event.peer, "-->>", event.node,
                  text + (isLate ? " (late, inferred)" : " (inferred)"));
        } else {
            arrow(event.peer, "->>", event.node, text + (isLate ? " (late)" : ""));
        }
    }

    void line(EventId id, const Event& event)
    {
        switch (event.kind) {
        case Kind::Deliver:
            arrival(id, event);
            noteLogLine(event);
            return;
        case Kind::Drop:
            return arrival(id, event);
        case Kind::Send:
            noteLogLine(event);
            return departure(id, event);
        case Kind::Duplicate:
            return departure(id, event);
        case Kind::Cut:
        case Kind::Heal:
            if (event.node && event.peer) {
                declare(event.node, "participant");
                declare(event.peer, "participant");
                put(fmt::format("    Note over {},{}: {}\n", participant(event.node),
                                participant(event.peer), mermaidText(m_formatter.sentence(event))));
            }
            return;
        case Kind::Write:
        case Kind::Sync:
            return; // a sequence diagram cannot show these events
        case Kind::Act:
            return; // a line of the scenario language; the following events show its effect
        default:
            const auto label = givenLabelOf(id);
            note(event.node, label.empty() ? m_formatter.sentenceWithLogLine(event) : label);
        }
    }

    const ExportRange* m_excerpt;
    std::ostream* m_out;
    EventTextFormatter m_formatter;
    EventIndex m_index;
    std::map<NodeId, bool> m_declared;
    std::set<EventId> m_late; ///< the Send or Duplicate of each late message
    EventId m_titledStep; ///< the newest step that has a title
    std::size_t m_characters = 0;
};

} // namespace

std::string mermaidText(const std::string& given)
{
    // Escape the characters that Mermaid interprets: $$ begins a formula, & an entity and `
    // Markdown. Mermaid uses U+FB02 and U+00B6 internally as placeholders for entities.
    constexpr std::u32string_view marks = U"#;%$&`\uFB02\u00B6";
    const auto text = describe::asUtf8(given);
    std::string_view rest = text;
    std::string out;
    describe::forEachCharacter(text, [&](char32_t point, std::string_view bytes) {
        const bool isFirst = out.find_first_not_of(" \t") == std::string::npos;
        if (describe::endsLine(point)) {
            out += rest.starts_with("\r\n") ? "" : "<br/>";
        } else if (point == '<' || point == '>') {
            out += point == '<' ? "#lt;" : "#gt;";
        } else if (marks.find(point) != std::u32string_view::npos
                   || beginsMermaidWord(rest, isFirst)) {
            out += fmt::format("#{};", static_cast<std::uint32_t>(point));
        } else if (point == 0xFFFE || point == 0xFFFF) {
            // Mermaid renders XML, which forbids these two code points.
            out += describe::replacementCharacter;
        } else {
            out += describe::printable(bytes);
        }
        rest.remove_prefix(bytes.size());
    });
    return out.find_first_not_of(" \t") == std::string::npos ? "#32;" : out;
}

Result<void> writeMermaid(const ExportRange& asked, std::ostream& out)
{
    const auto excerpt = clampedToTrace(asked);
    return MermaidWriter(excerpt, out).write();
}

} // namespace lightcone::trace::formats
