#include "engine/render/topology/topology_texts.h"

#include "engine/describe/text.h"
#include "engine/render/diagram/round_labels.h"
#include "engine/render/drawing/absence.h"
#include "engine/trace/capabilities.h"

#include <algorithm>

namespace lightcone::render {

using describe::Facet;
using describe::ShapeKind;
using describe::Tone;
using describe::Value;
using trace::Life;

namespace {

/// Returns true if `fits` accepts any word in `paths`, which is a condition or a text template.
template <class Fits>
bool namesAny(std::string_view paths, const Fits& fits)
{
    while (!paths.empty()) {
        const auto end = std::min(paths.find_first_of(" .!=|{}"), paths.size());
        if (fits(paths.substr(0, end))) {
            return true;
        }
        paths.remove_prefix(std::min(end + 1, paths.size()));
    }
    return false;
}

struct StoredKeys
{
    std::string text{};
    std::vector<std::string> keys{};
};

/// Formats the node's key-value store, such as "a=90 b=110".
StoredKeys storedIn(const Value& state, const describe::NodeNames& names)
{
    constexpr std::size_t maximum = 24; // more never fit
    const auto* store = state.findFacet(Facet::Store);
    if (store == nullptr || !store->held().exists() || store->held().kind() != ShapeKind::Map) {
        return {};
    }
    const auto& pairs = elementsOf(store);
    StoredKeys stored;
    for (std::size_t i = 0; i + 1 < pairs.size() && i < 2 * maximum; i += 2) {
        const auto& key = stored.keys.emplace_back(describe::brief(pairs[i], names));
        stored.text += (i > 0 ? " " : "") + key + "=" + describe::brief(pairs[i + 1], names);
    }
    return stored;
}

/// Summarises a state that has no fields with a special meaning for pictures, such as the state
/// that an external program reports. An example is "last read 0-4, 7".
std::string fieldsSummary(const Value& state, const CardContext& context)
{
    constexpr std::size_t maximum = 6; // more never fit
    const auto& fields = state.shape()->fields;
    const auto isPlain = [](const describe::FieldShape& field) {
        return field.facet == Facet::None || field.facet == Facet::Content
            || field.facet == Facet::Key || field.facet == Facet::Epoch;
    };
    if (!std::ranges::all_of(fields, isPlain)) {
        return {};
    }
    std::string text;
    for (std::size_t i = 0; i < std::min({fields.size(), state.children().size(), maximum}); ++i) {
        const auto& value = state.children()[i].held();
        if (!value.exists() || fields[i].facet == Facet::Epoch
            || context.isHiddenByQuestion(fields[i].name)
            || !stagingOf(context.options.vocabulary).showsField(fields[i].name)) {
            continue;
        }
        auto name = context.options.vocabulary.displayName(fields[i].name);
        std::ranges::replace(name, '-', ' ');
        const auto shown = value.kind() == ShapeKind::Text && value.asText().size() < 256
            ? value.asText()
            : describe::brief(value, context.about.names());
        if (!shown.empty()) {
            text.append(text.empty() ? "" : " · ").append(name).append(" ").append(shown);
        }
    }
    return text;
}

class NodeTextReader
{
public:
    NodeTextReader(const CardContext& context, const trace::NodeState& node)
        : m_context(context)
        , m_vocabulary(context.options.vocabulary)
        , m_staging(stagingOf(m_vocabulary))
        , m_node(node)
        , m_scope(context.about, node)
        , m_role(roleOf(context.about, node, m_vocabulary))
        , m_isCovered(context.isHiddenByQuestion(node.state, Facet::Role))
        , m_isOld(node.life != Life::Crashed
                  && std::ranges::contains(context.options.silentNodes, node.id))
        , m_down(node.life == Life::Crashed || node.life == Life::NotStarted || m_isOld)
    {
    }

    NodeTexts read()
    {
        m_texts.name = m_context.about.nameOf(m_node.id);
        m_texts.tone = m_isCovered ? Tone::Neutral : m_role.tone;
        m_texts.isSilent = m_isOld;
        m_texts.isDown = m_down;
        readEpoch();
        readRole();
        readFact();
        readTimer();
        return std::move(m_texts);
    }

private:
    [[nodiscard]] bool hasState() const
    {
        return m_node.state.exists() && m_node.state.kind() == ShapeKind::Record;
    }

    [[nodiscard]] bool lacksFacts() const { return m_context.about.card.pictures.facts.empty(); }

    /// Returns true if the lesson hides a field that the condition or text template refers to.
    [[nodiscard]] bool hides(std::string_view paths) const
    {
        const auto& shape = *m_node.state.shape();
        return m_vocabulary.staging && namesAny(paths, [&](std::string_view word) {
                   const auto field = shape.fieldIndex(word);
                   return field
                       && (shape.fields[*field].facet == Facet::Role ? m_role.name.empty()
                                                                     : !m_staging.showsField(word));
               });
    }

    [[nodiscard]] bool hides(Facet facet) const
    {
        const auto field = m_node.state.shape()->fieldWith(facet);
        return field && hides(m_node.state.shape()->fields[*field].name);
    }

    void readEpoch()
    {
        const auto field =
            hasState() ? m_node.state.shape()->fieldWith(Facet::Epoch) : std::nullopt;
        const auto number = field ? numberIn(m_node.state.findFacet(Facet::Epoch)) : std::nullopt;
        if (!number) {
            return;
        }
        const auto& path = m_node.state.shape()->fields[*field].name;
        const auto* card = m_scope.firstMatching(m_context.about.card.pictures.fields, path);
        const bool covered = m_context.isHiddenByQuestion(path);
        const bool named = card != nullptr && !card->words.empty();
        if (!m_staging.showsField(path) || (card != nullptr && !named && !covered)) {
            return;
        }
        m_texts.epoch =
            (named && !m_staging.fieldNames.contains(path) ? m_vocabulary.translate(card->words)
                                                           : m_vocabulary.displayName(path))
            + " " + (covered ? "?" : std::to_string(*number));
        m_texts.epochNumber = covered ? std::nullopt : number;
    }

    void readRole()
    {
        const auto& about = m_context.about;
        const auto event = m_context.state.event;
        if (m_isOld) {
            m_texts.role = m_vocabulary.translate(
                trace::capabilitiesOf(about).readsLines ? "log ends here" : "no response");
        } else if (m_node.life == Life::Crashed) {
            m_texts.role =
                downNodeLabels(about, m_context.trace, m_node.id, event, m_vocabulary).state;
            m_texts.roleColor = ColorRole::Bad;
        } else if (m_node.life == Life::NotStarted) {
            m_texts.role = unstartedLabel(about, m_context.trace, m_node.id, event, m_vocabulary);
            m_texts.roleColor = ColorRole::Faint;
        } else if (m_isCovered) {
            m_texts.isRoleCovered = !m_role.name.empty();
        } else if (m_role.name != m_texts.name) {
            m_texts.role = m_role.name;
            m_texts.roleColor = m_texts.hasPlainRole() ? ColorRole::Muted : colorOf(m_role.tone);
        }
    }

    /// Returns true if the timer is worth showing. A protocol card that defines facts must list
    /// such timers. Without facts, every timer is shown unless the card hides it.
    [[nodiscard]] bool tells(const trace::ArmedTimer& timer) const
    {
        const auto* card =
            m_scope.firstMatching(m_context.about.card.pictures.fields, "timer." + timer.name);
        return card != nullptr ? !card->words.empty() : lacksFacts();
    }

    void readTimer()
    {
        if (m_down || m_isCovered || !m_staging.shows("timers")) {
            return;
        }
        for (const auto& each : m_node.timers) {
            if ((m_texts.timer == nullptr || each.due < m_texts.timer->due) && tells(each)) {
                m_texts.timer = &each;
            }
        }
    }

    /// Summarises the node by its state's facets, for a protocol card that defines no facts. The
    /// summary is the vote count during an election, and otherwise the node's badges and data.
    [[nodiscard]] std::string factByFacets() const
    {
        const auto& state = m_node.state;
        const auto votes = elementsOf(state.findFacet(Facet::Votes)).size();
        const auto needed = numberIn(state.findFacet(Facet::Quorum)).value_or(0);
        if (votes > 0 && votes < needed && !m_isCovered
            && !m_context.isHiddenByQuestion(state, Facet::Votes)
            && !m_context.isHiddenByQuestion(state, Facet::Quorum) && !hides(Facet::Votes)) {
            return m_vocabulary.translate(fillPlaceholders(
                "{} of {} votes",
                {withThousandsSeparators(votes), withThousandsSeparators(needed)}));
        }
        const auto names = m_context.about.names();
        const auto badges =
            stateSummary(state, names, m_vocabulary, m_context.options.coveredFields);
        const auto [data, keys] = hides(Facet::Store)           ? StoredKeys{}
            : m_context.isHiddenByQuestion(state, Facet::Store) ? StoredKeys{"?"}
                                                                : storedIn(state, names);
        if (badges.empty() && data.empty()) {
            return fieldsSummary(state, m_context);
        }
        // A badge that only names a key adds nothing to the key's value.
        if (badges.empty() || std::ranges::contains(keys, badges)) {
            return data;
        }
        return data.empty() ? badges : badges + " · " + data;
    }

    /// Returns the votes that the node's oldest open round still needs. The result is empty in a
    /// lesson, which chooses its own facts.
    [[nodiscard]] RoundShortfall shortfall() const
    {
        if (m_context.trace == nullptr || m_down || m_staging != Staging{}
            || !m_context.options.coveredFields.empty()) {
            return {};
        }
        const auto now = m_context.state.event;
        for (const auto& round :
             analysis::rounds::markedRoundsBetween(*m_context.trace, now, now)) {
            if (round.node == m_node.id && !round.end) {
                return shortfallOf(m_context.about, round, now, m_vocabulary);
            }
        }
        return {};
    }

    void readFact()
    {
        if (!hasState() || !m_staging.shows("facts")) {
            return;
        }
        if (m_isOld) {
            if (!m_texts.hasPlainRole()) {
                m_texts.fact = m_vocabulary.translate(fillPlaceholders("was {}", {m_role.name}));
                m_texts.factColor = ColorRole::Muted;
            }
            return;
        }
        if (lacksFacts()) {
            m_texts.fact = factByFacets();
            m_texts.isFactWrapped = true;
            return;
        }
        // The missing votes of an open round replace the node's other facts, except for alarming
        // facts.
        const auto missing = shortfall();
        const bool isBusy = m_texts.tone == Tone::Busy;
        m_texts.fact = missing.text;
        for (const auto& card : m_context.about.card.pictures.facts) {
            if (m_down || m_context.isHiddenByQuestion(card.when)
                || m_context.isHiddenByQuestion(card.words) || hides(card.when) || hides(card.words)
                || !m_scope.holds(card.when)) {
                continue;
            }
            if ((missing.namesPeers || (isBusy && !missing.text.empty()))
                && card.voice != node::Voice::Refusal) {
                return;
            }
            m_texts.fact = m_scope.fillTemplate(card.words, m_vocabulary);
            const auto alarm = isBusy ? warningColor(m_vocabulary) : ColorRole::Bad;
            const auto color = card.voice == node::Voice::Refusal ? alarm
                : card.voice == node::Voice::Consent              ? ColorRole::Good
                                                                  : ColorRole::Text;
            m_texts.factColor = colorNamedBy(m_texts.fact).value_or(color);
            return;
        }
    }

    const CardContext& m_context;
    const Vocabulary& m_vocabulary;
    const Staging& m_staging;
    const trace::NodeState& m_node;
    ValueFormatter m_scope;
    RoleLabel m_role;
    bool m_isCovered; ///< whether the role is hidden
    bool m_isOld; ///< true if the node has stopped reporting
    bool m_down;
    NodeTexts m_texts{};
};

} // namespace

bool CardContext::isHiddenByQuestion(std::string_view paths) const
{
    return !options.coveredFields.empty() && namesAny(paths, [this](std::string_view word) {
        return std::ranges::find(options.coveredFields, word) != options.coveredFields.end();
    });
}

bool CardContext::isHiddenByQuestion(const Value& value, Facet facet) const
{
    const auto field = value.exists() ? value.shape()->fieldWith(facet) : std::nullopt;
    return field && isHiddenByQuestion(value.shape()->fields[*field].name);
}

NodeTexts textsOfNode(const CardContext& context, const trace::NodeState& node)
{
    return NodeTextReader(context, node).read();
}

} // namespace lightcone::render
