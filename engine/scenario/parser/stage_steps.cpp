#include "engine/scenario/parser/stage_steps.h"

#include "engine/analysis/query/vocabulary.h"
#include "engine/core/ascii.h"
#include "engine/render/boards/board.h"
#include "engine/scenario/parser/suggestion.h"

#include <algorithm>
#include <span>
#include <sstream>

namespace lightcone::scenario::parser {

using render::Staging;

namespace {

using KnownNames = std::vector<std::string>;

void addWordsOf(std::string_view words, KnownNames& names)
{
    std::istringstream stream{std::string(words)};
    for (std::string word; stream >> word;) {
        names.push_back(word);
    }
}

/// Returns the known name that matches the word, also with a capital first letter. For example, a
/// request is written "put", but its type is "Put".
std::string knownName(const SourceText& word, const KnownNames& known, const std::string& what)
{
    auto capital = word.text;
    if (!capital.empty()) {
        capital[0] = ascii::toUpper(capital[0]);
    }
    for (const auto& name : {word.text, capital}) {
        if (std::ranges::contains(known, name)) {
            return name;
        }
    }
    const auto hint = suggestion(word.text, known);
    throw failAt(word.position(),
                 "'" + word.text.substr(0, 40) + "' is not " + what
                     + (hint.empty() ? "" : ": " + hint));
}

std::string_view withoutNumber(std::string_view name)
{
    return name.substr(0, name.find_last_not_of("0123456789") + 1);
}

/// Applies one stage line after the other. Errors are thrown.
class StageBuilder
{
public:
    StageBuilder(const trace::RunInfo& about, const StageDirector::Translate& translate)
        : m_about(about)
        , m_translate(translate)
    {
    }

    Staging staging{};
    std::vector<GaugeSlot> gauges{};

    void apply(const StageLine& line)
    {
        m_line = &line;
        std::visit([this](const auto& statement) { this->take(statement); }, line.statement);
        const auto* draw = std::get_if<DrawLine>(&line.statement);
        m_lastDrawn = draw != nullptr && draw->name ? draw->name->text : "";
    }

private:
    void take(const PicturesLine& line)
    {
        if (line.arguments.size() == 1 && line.arguments[0].text == "everything") {
            staging = {};
            return;
        }
        staging.nodesPicture = staging.boardPicture = staging.timelinePicture = false;
        staging.board.clear();
        for (const auto& word : line.arguments) {
            constexpr std::string_view prefix = "board=";
            const bool hasKind = word.text.starts_with(prefix);
            if (hasKind) {
                staging.board = knownName(
                    {word.text.substr(prefix.size()), {{0, word.positionAt(prefix.size())}}},
                    boardNames(), "a board of this run");
            }
            const auto name =
                hasKind ? "board" : knownName(word, {"nodes", "board", "timeline"}, "a picture");
            if (name == "board" && render::boardsOf(m_about).empty()) {
                throw failAt(word.position(), "this run has no board: expected nodes or timeline");
            }
            (name == "nodes"       ? staging.nodesPicture
                 : name == "board" ? staging.boardPicture
                                   : staging.timelinePicture) = true;
        }
    }

    void take(const VisibilityLine& line)
    {
        const auto& first = line.arguments.front().text;
        const auto names = std::span(line.arguments).subspan(1);
        if (first == "messages" || first == "labels") {
            switchMessages(first == "labels" ? staging.labels : staging.messages, names,
                           line.shown);
        } else if (first == "fields") {
            switchNames(staging.fields, names, line.shown, fieldNames(), "a field of the state");
        } else if (first == "roles") {
            switchNames(staging.roles, names, line.shown, roleNamesOf(m_about), "a role");
        } else if (first == "nodes") {
            switchNodes(line);
        } else if (first == "as-seen-by") {
            switchSeenBy(line);
        } else {
            for (const auto& word : line.arguments) {
                staging.parts[knownName(word, partNames(), "a part of a picture")] = line.shown;
            }
        }
    }

    void take(const RenameLine& line)
    {
        const auto& kind = line.kind.text;
        if (kind == "node") {
            return renameNodes(line);
        }
        const auto [names, name] = kind == "role"
            ? std::pair(&staging.roleNames, knownName(line.name, roleNamesOf(m_about), "a role"))
            : kind == "message" ? std::pair(&staging.messageNames, messageNamed(line.name))
            : kind == "field"
            ? std::pair(&staging.fieldNames,
                        knownName(line.name, fieldNames(), "a field of the state"))
            : std::pair(&staging.phrases, line.name.text);
        if (!line.text) {
            names->erase(name);
            return;
        }
        // The pictures fill in the values later. So pass each value's path to the translation as a
        // placeholder.
        const auto text = TextTemplate::parse(*line.text);
        std::vector<std::string> paths;
        for (const auto& value : text.values) {
            const auto field = value.text.substr(0, value.text.find('.'));
            if (kind == "message" && field != "parameters"
                && !analysis::query::isMessageField(m_about.card, field)) {
                throw failAt(value.position(), "no message has a field '" + field + "'");
            }
            paths.push_back("{" + value.text + "}");
        }
        const auto translation = m_translate(text.pattern);
        (*names)[name] = kind == "word" ? translation : substituteValues(translation, paths);
    }

    void take(const DrawLine& line)
    {
        auto gauge = std::make_shared<BoundGauge>(line, *m_line, m_about, m_translate);
        const auto name = line.name ? line.name->text : std::string();
        const auto slot =
            name.empty() ? gauges.end() : std::ranges::find(gauges, name, &GaugeSlot::name);
        if (slot == gauges.end()) {
            gauges.push_back({name, {std::move(gauge)}});
            return;
        }
        if (!m_line->followsStageLine || m_lastDrawn != name) {
            slot->choices.clear();
        }
        slot->choices.push_back(std::move(gauge));
    }

    void take(const EraseLine& line)
    {
        KnownNames drawn;
        for (const auto& slot : gauges) {
            if (!slot.name.empty()) {
                drawn.push_back(slot.name);
            }
        }
        for (const auto& word : line.names) {
            const auto name = knownName(word, drawn, "the name of a drawn item");
            std::erase_if(gauges, [&](const GaugeSlot& slot) { return slot.name == name; });
        }
        if (line.names.empty()) {
            gauges.clear();
        }
    }

    static void switchName(render::VisibilityFilter& shown, const std::string& name,
                           bool isException)
    {
        if (isException) {
            shown.except.insert(name);
        } else {
            shown.except.erase(name);
        }
    }

    static void switchNames(render::VisibilityFilter& shown, std::span<const SourceText> words,
                            bool on, const KnownNames& known, const std::string& what)
    {
        if (words.empty()) {
            shown = {on, {}};
        }
        for (const auto& word : words) {
            switchName(shown, knownName(word, known, what), on != shown.all);
        }
    }

    /// Shows or hides message types. Client requests and replies are shown by default, so they are
    /// listed in `shown.except` only if they are hidden.
    void switchMessages(render::VisibilityFilter& shown, std::span<const SourceText> words,
                        bool on) const
    {
        const auto isBetweenNodes = [&shape = m_about.card.message](const std::string& name) {
            return shape
                && (shape->name == name
                    || std::ranges::contains(shape->fields, name, &describe::FieldShape::name));
        };
        if (words.empty()) {
            shown.all = on;
            std::erase_if(shown.except,
                          [&](const auto& name) { return on || isBetweenNodes(name); });
        }
        for (const auto& word : words) {
            const auto name = messageNamed(word);
            switchName(shown, name, on != (shown.all || !isBetweenNodes(name)));
        }
    }

    void switchNodes(const VisibilityLine& line)
    {
        if (line.arguments.size() == 1 && !line.shown) {
            throw failAt(line.arguments[0].position(),
                         "expected the names of nodes after 'hide nodes'");
        }
        if (line.arguments.size() == 1) {
            staging.hiddenNodes.clear();
        }
        for (const auto& word : std::span(line.arguments).subspan(1)) {
            for (const auto node : nodesNamed(word)) {
                if (line.shown) {
                    staging.hiddenNodes.erase(node);
                } else {
                    staging.hiddenNodes.insert(node);
                }
            }
        }
    }

    void switchSeenBy(const VisibilityLine& line)
    {
        const auto& words = line.arguments;
        const std::size_t expected = line.shown ? 2 : 1;
        if (words.size() > expected) {
            throw failAt(words[expected].position(),
                         "expected the end of the line, found '"
                             + words[expected].text.substr(0, 40) + "'");
        }
        if (!line.shown) {
            staging.seenBy.clear();
            return;
        }
        if (words.size() < expected || words[1].text.ends_with('*')) {
            throw failAt(words.back().position(),
                         "expected the name of one node after 'show as-seen-by'");
        }
        staging.seenBy = nodesNamed(words[1]).empty() ? "" : words[1].text;
    }

    void renameNodes(const RenameLine& line)
    {
        const auto stem = line.name.text.substr(0, line.name.text.find('*'));
        for (const auto node : nodesNamed(line.name)) {
            const auto name = m_about.nameOf(node);
            if (line.text) {
                staging.nodeRenames[name] = staging.nodeNames[node] =
                    substituteValues(m_translate(line.text->text), {name.substr(stem.size())});
            } else {
                staging.nodeRenames.erase(name);
                staging.nodeNames.erase(node);
            }
        }
    }

    /// Returns the nodes that the word names; "n*" matches n1, n2 and so on. A lesson's control can
    /// change the number of nodes, so "n3" is not an error even if only n1 exists.
    [[nodiscard]] std::vector<NodeId> nodesNamed(const SourceText& word) const
    {
        std::vector<NodeId> all;
        for (const auto& member : m_about.members) {
            all.push_back(member.id);
        }
        for (std::uint32_t number = 1; number <= m_about.clients.size(); ++number) {
            all.push_back(clientId(number));
        }
        KnownNames names;
        std::vector<NodeId> nodes;
        bool isNumbered = false;
        for (const auto node : all) {
            const auto& name = names.emplace_back(m_about.nameOf(node));
            const std::string stem(withoutNumber(name));
            isNumbered = isNumbered || (stem != name && stem == withoutNumber(word.text));
            if (name == word.text || stem + "*" == word.text) {
                nodes.push_back(node);
            }
        }
        if (nodes.empty() && (!isNumbered || withoutNumber(word.text) == word.text)) {
            throw failAt(word.position(),
                         "unknown node '" + word.text.substr(0, 40)
                             + "': " + suggestion(word.text, names));
        }
        return nodes;
    }

    [[nodiscard]] std::string messageNamed(const SourceText& word) const
    {
        return knownName(word, analysis::query::messageNames(m_about.card), "a message");
    }

    [[nodiscard]] KnownNames fieldNames() const
    {
        KnownNames names;
        if (m_about.card.state) {
            for (const auto& field : m_about.card.state->fields) {
                names.push_back(field.name);
            }
        }
        return names;
    }

    /// Returns the names of the protocol's boards and their views under any settings, because a
    /// lesson's control can change the settings.
    [[nodiscard]] KnownNames boardNames() const
    {
        auto cards = m_about.card.pictures.boards;
        std::ranges::copy(render::boardTabsOf(m_about, {}), std::back_inserter(cards));
        KnownNames names;
        for (const auto& board : render::boardSchemas()) {
            if (std::ranges::contains(cards, board.kind, &node::BoardCard::kind)) {
                names.emplace_back(board.kind);
                addWordsOf(board.views, names);
            }
        }
        return names;
    }

    static KnownNames partNames()
    {
        KnownNames names{"messages", "labels", "fields", "roles", "nodes", "as-seen-by"};
        for (const auto& part : render::stageParts()) {
            names.emplace_back(part.name);
        }
        for (const auto& board : render::boardSchemas()) {
            addWordsOf(board.parts, names);
        }
        return names;
    }

    const trace::RunInfo& m_about;
    const StageDirector::Translate& m_translate;
    const StageLine* m_line = nullptr;
    std::string m_lastDrawn; ///< the name that the previous line drew, if any
};

/// Raises the gauge counts in `room` so that these gauges fit.
void reserveSpaceFor(const std::vector<GaugeSlot>& gauges, const trace::RunInfo& about,
                     Staging& room)
{
    const auto slotsWith = [&](const auto& fits) {
        return static_cast<std::size_t>(std::ranges::count_if(gauges, [&](const GaugeSlot& slot) {
            return std::ranges::any_of(slot.choices, [&](const auto& each) { return fits(*each); });
        }));
    };
    room.gaugesBelow = std::max(room.gaugesBelow, slotsWith([&](const BoundGauge& gauge) {
                                    return !gauge.isOnNodes() || !room.nodesPicture;
                                }));
    for (const auto& member : about.members) {
        room.gaugesOnCards = std::max(room.gaugesOnCards, slotsWith([&](const BoundGauge& gauge) {
                                          return !gauge.surroundsCards() && gauge.mayBeOn(member);
                                      }));
    }
}

bool hasSamePictures(const Staging& a, const Staging& b)
{
    return a.nodesPicture == b.nodesPicture && a.boardPicture == b.boardPicture
        && a.timelinePicture == b.timelinePicture;
}

} // namespace

Result<std::vector<StageStep>> stageStepsOf(const StageLines& stage, const trace::RunInfo& about,
                                            const StageDirector::Translate& translate)
{
    std::vector<StageStep> steps(1);
    std::vector<Staging> stagings(1);
    try {
        StageBuilder builder(about, translate);
        for (const auto& line : stage.lines) {
            builder.apply(line);
            if (line.moment != steps.back().moment) {
                steps.push_back({line.moment});
                stagings.emplace_back();
            }
            steps.back().gauges = builder.gauges;
            stagings.back() = builder.staging;
        }
    } catch (Error& error) {
        return std::move(error);
    }
    for (std::size_t first = 0, end = 0; first < steps.size(); first = end) {
        auto room = stagings[first];
        bool showsTimers = false;
        for (; end < steps.size() && hasSamePictures(stagings[end], room); ++end) {
            reserveSpaceFor(steps[end].gauges, about, room);
            showsTimers = showsTimers || stagings[end].shows("timers");
        }
        for (auto i = first; i < end; ++i) {
            stagings[i].gaugesOnCards = room.gaugesOnCards;
            stagings[i].gaugesBelow = room.gaugesBelow;
            stagings[i].everShowsTimers = showsTimers;
            steps[i].staging = i > 0 && stagings[i] == stagings[i - 1]
                ? steps[i - 1].staging
                : std::make_shared<const Staging>(stagings[i]);
        }
    }
    return steps;
}

} // namespace lightcone::scenario::parser
