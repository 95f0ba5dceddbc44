#include "engine/scenario/parser/picture_diagnostics.h"

#include "engine/core/ascii.h"
#include "engine/node/catalog.h"
#include "engine/render/boards/board.h"
#include "engine/scenario/parser/suggestion.h"
#include "engine/trace/parsed_number.h"

#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>

namespace lightcone::scenario::parser {
namespace {

using Shapes = std::vector<const describe::Shape*>;
using describe::ShapeKind;

std::vector<std::string> partsBetween(std::string_view text, std::string_view separator)
{
    std::vector<std::string> parts;
    while (!text.empty()) {
        const auto end = std::min(text.find(separator), text.size());
        parts.emplace_back(text.substr(0, end));
        text.remove_prefix(std::min(end + separator.size(), text.size()));
    }
    return parts;
}

/// Adds a shape and the shapes that a path reaches implicitly: the content of an optional, and the
/// alternatives of a variant.
void addWithHeld(const describe::Shape* shape, Shapes& shapes)
{
    if (shape == nullptr) {
        return;
    }
    shapes.push_back(shape);
    if (shape->kind == ShapeKind::Optional) {
        addWithHeld(shape->of.get(), shapes);
    } else if (shape->kind == ShapeKind::Variant) {
        for (const auto& each : shape->fields) {
            addWithHeld(each.shape.get(), shapes);
        }
    }
}

class PictureChecker
{
public:
    explicit PictureChecker(const node::Card& card)
        : m_card(card)
    {
        addWithHeld(card.state.get(), m_state);
        for (const auto& root : {card.state, card.message, card.request, card.reply, card.write}) {
            collect(root);
        }
    }

    std::vector<std::string> check() &&
    {
        const auto& pictures = m_card.pictures;
        for (const auto& board : pictures.boards) {
            checkBoard(board);
        }
        for (const auto& each : pictures.messages) {
            m_where = "the label for '" + each.name + "'";
            if (const auto types = each.name.empty() ? m_all : typesNamed(each.name);
                !types.empty()) {
                checkTextCard(each, types);
            }
        }
        for (const auto& each : pictures.failures) {
            m_where = "the failure '" + each.name + "'";
            checkPattern(each.name + " " + each.when);
        }
        for (const auto& each : pictures.waits) {
            m_where = "the wait '" + each.name + "'";
            std::ranges::for_each(each.messages, [this](const auto& type) { typesNamed(type); });
        }
        for (const auto& each : pictures.rounds) {
            m_where = "the round '" + each.name + "'";
            const auto requests = typesNamed(each.request);
            if (!requests.empty()) {
                follow(each.number.substr(0, each.number.find('+')), requests);
                follow(each.entries, requests);
            }
            checkParameters(each.when);
        }
        m_where = "the label for a node";
        for (const auto* cards : {&pictures.roles, &pictures.fields, &pictures.facts}) {
            for (const auto& each : *cards) {
                checkTextCard(each, m_state);
            }
        }
        m_where = "a line";
        for (const auto& line : pictures.lines) {
            checkCondition(line.from, m_state);
            checkCondition(boost::erase_all_copy(line.to, ".{node}"), m_state);
            checkParameters(line.when);
        }
        for (const auto& offer : pictures.offers) {
            checkOffer(offer);
        }
        for (const auto& meter : pictures.meters) {
            checkMeter(meter);
        }
        for (const auto& row : pictures.traffic) {
            m_where = "the traffic '" + row.load + "'";
            checkParameters(row.when);
        }
        for (const auto& row : pictures.evidence) {
            checkEvidence(row);
        }
        for (const auto& row : pictures.episodes) {
            checkEpisode(row);
        }
        for (const auto& row : pictures.stalls) {
            checkStall(row);
        }
        for (const auto& row : pictures.meanings) {
            m_where = "the meaning of '" + row.name + "'";
            checkPattern(row.name + " " + row.when);
            checkPlaceholders(row.words, {"from", "to", "message", "parameters"});
        }
        std::ranges::for_each(pictures.algorithm, [this](const auto& group) { checkRules(group); });
        return std::move(m_diagnostics);
    }

private:
    void collect(const describe::ShapePtr& shape)
    {
        if (!shape || !m_collected.insert(shape.get()).second) {
            return;
        }
        m_all.push_back(shape.get());
        collect(shape->of);
        collect(shape->key);
        for (const auto& field : shape->fields) {
            collect(field.shape);
        }
    }

    void unknown(std::string_view what, const std::string& word, std::vector<std::string> known)
    {
        constexpr std::size_t maxListed = 16;
        std::ranges::sort(known);
        known.erase(std::unique(known.begin(), known.end()), known.end());
        const auto* nearest = closestMatch(word, known);
        const auto hint =
            nearest != nullptr || known.size() <= maxListed ? suggestion(word, known) : "";
        auto diagnostic =
            fmt::format("the pictures of {} refer to an unknown {} '{}' in {}{}{}", m_card.id, what,
                        word, m_where, hint.empty() ? "" : ": ", hint);
        if (std::ranges::find(m_diagnostics, diagnostic) == m_diagnostics.end()) {
            m_diagnostics.push_back(std::move(diagnostic));
        }
    }

    Shapes typesNamed(const std::string& name)
    {
        Shapes types;
        std::ranges::copy_if(m_all, std::back_inserter(types),
                             [&](const auto* each) { return each->name == name; });
        if (types.empty() && name != "Redirect" && name != "Refusal") {
            std::vector<std::string> known;
            for (const auto* each : m_all) {
                if (each->kind == ShapeKind::Record) {
                    known.push_back(each->name);
                }
            }
            unknown("type", name, std::move(known));
        }
        return types;
    }

    /// Returns the shapes at which a path can end. The result is empty if the path is invalid or
    /// does not lead to a known shape. If `mapsLists`, a list also has the fields of its elements.
    Shapes follow(const std::string& path, Shapes shapes, bool mapsLists = false)
    {
        auto steps = partsBetween(path, ".");
        if (steps.size() > 1 && steps.front() == "parameters") {
            checkParameters(steps[1]);
            return {};
        }
        if (path == "member") {
            return {};
        }
        for (const auto& step : steps) {
            Shapes next;
            bool counts = false;
            for (const auto* shape : mapsLists ? shapes : Shapes()) {
                if (shape->kind == ShapeKind::List || shape->kind == ShapeKind::Set) {
                    addWithHeld(shape->of.get(), shapes);
                }
            }
            for (const auto* shape : shapes) {
                const bool isRow = shape->kind == ShapeKind::List || shape->kind == ShapeKind::Set;
                const bool isPlace = step == "last" || step == "*" || ascii::isDigit(step[0]);
                counts = counts || (step == "size" && (isRow || shape->kind == ShapeKind::Map));
                if (const auto field = shape->fieldIndex(step)) {
                    addWithHeld(shape->fields[*field].shape.get(), next);
                } else if ((isRow && isPlace)
                           || (shape->kind == ShapeKind::Map && &step != steps.data())) {
                    addWithHeld(shape->of.get(), next);
                }
            }
            if (next.empty() && !counts) {
                unknown("field", step, fieldsOf(shapes));
            }
            if (next.empty() || counts) {
                return {};
            }
            shapes = std::move(next);
        }
        return shapes;
    }

    static std::vector<std::string> fieldsOf(const Shapes& shapes)
    {
        std::vector<std::string> names;
        for (const auto* shape : shapes) {
            for (const auto& field : shape->fields) {
                names.push_back(field.name);
            }
        }
        return names;
    }

    /// Returns the path in a term. For example, "!role" and "role!=leader" both have the path
    /// "role".
    static std::string pathIn(const std::string& term)
    {
        const std::size_t first = term.starts_with('!') ? 1 : 0;
        return term.substr(first, term.find_first_of("!=", first) - first);
    }

    void checkCondition(std::string_view condition, const Shapes& roots)
    {
        for (const auto& term : partsBetween(condition, " and ")) {
            const auto ends = follow(pathIn(term), roots);
            const auto equals = term.find('=');
            const auto isEnum = [](const auto* each) { return each->kind == ShapeKind::Enum; };
            if (equals == std::string::npos || ends.empty() || !std::ranges::all_of(ends, isEnum)) {
                continue;
            }
            std::vector<std::string> known;
            for (const auto* shape : ends) {
                for (const auto& each : shape->enumerators) {
                    known.push_back(each.name);
                }
            }
            for (const auto& value : partsBetween(std::string_view(term).substr(equals + 1), "|")) {
                if (std::ranges::find(known, value) == known.end()) {
                    unknown("value", value, known);
                }
            }
        }
    }

    [[nodiscard]] bool isParameter(const std::string& name) const
    {
        return std::ranges::contains(m_card.parameters, name, &node::ParameterCard::name);
    }

    void checkParameters(std::string_view condition)
    {
        const auto terms = boost::replace_all_copy(std::string(condition), " or ", " and ");
        for (const auto& term : partsBetween(terms, " and ")) {
            const auto steps = partsBetween(pathIn(term), ".");
            const auto name = steps.empty()
                ? ""
                : steps[steps.size() > 1 && steps.front() == "parameters" ? 1 : 0];
            if (!isParameter(name)) {
                std::vector<std::string> known;
                for (const auto& each : m_card.parameters) {
                    known.push_back(each.name);
                }
                unknown("parameter", name, std::move(known));
            }
        }
    }

    void checkTextCard(const node::WordsCard& card, const Shapes& roots)
    {
        checkCondition(card.when, roots);
        for (auto open = card.words.find('{'); open != std::string::npos;
             open = card.words.find('{', open + 1)) {
            follow(card.words.substr(open + 1, card.words.find('}', open) - open - 1), roots);
        }
    }

    void checkPlaceholders(const std::string& reported, const std::vector<std::string>& places)
    {
        for (auto open = reported.find('{'); open != std::string::npos;
             open = reported.find('{', open + 1)) {
            auto path = std::string_view(reported).substr(open + 1);
            path = path.substr(0, path.find('}'));
            checkTemplatePath(path.substr(std::min(path.find_first_not_of("?!="), path.size())),
                              places);
            for (auto at = path.find('['); at != std::string::npos; at = path.find('[', at + 1)) {
                checkTemplatePath(path.substr(at + 1), places);
            }
        }
    }

    /// Checks the path at the start of the text, up to its first index or its comparison.
    void checkTemplatePath(std::string_view text, const std::vector<std::string>& places)
    {
        const std::string path(
            text.substr(0, std::min(text.find_first_of("[]!="), text.find(".keys"))));
        const auto root = path.substr(0, path.find('.'));
        const bool isOfState = root == "before" || root == "after";
        if (!std::ranges::contains(places, root)) {
            unknown("place", root, places);
        } else if (root == "parameters") {
            checkParameters(path);
        } else if (root != path
                   && (isOfState || root == "message" || root == "write" || root == "sent")) {
            follow(path.substr(root.size() + 1), isOfState ? m_state : m_all, true);
        }
    }

    void checkRules(const node::RuleGroupCard& group)
    {
        m_where = "the rules '" + group.title + "'";
        checkParameters(group.when);
        std::vector<std::string> mistakes;
        std::ranges::transform(m_card.mistakes, std::back_inserter(mistakes),
                               &node::MistakeCard::name);
        for (const auto& rule : group.rules) {
            m_where = "the rule '" + rule.name + "'";
            checkParameters(rule.when);
            checkPlaceholders(rule.told,
                              {"node", "from", "1", "2", "3", "message", "before", "after",
                               "parameters", "write", "sent", "entry", "discarded", "appended",
                               "committed", "step"});
            for (const auto& mistake : rule.mistakes) {
                if (!std::ranges::contains(mistakes, mistake)) {
                    unknown("mistake", mistake, mistakes);
                }
            }
        }
    }

    void checkBoard(const node::BoardCard& board)
    {
        const auto all = render::boardSchemas();
        auto kind = std::ranges::find(all, board.kind, &render::BoardSchema::kind);
        m_where = "the boards";
        if (kind == all.end()) {
            std::vector<std::string> known;
            known.reserve(all.size());
            for (const auto& each : all) {
                known.emplace_back(each.kind);
            }
            unknown("board", board.kind, known);
            const auto* nearest = closestMatch(board.kind, known);
            if (nearest == nullptr) {
                return;
            }
            kind = all.begin() + (nearest - known.data());
        }
        m_where = "the board '" + board.kind + "'";
        checkParameters(board.when);
        const auto words = partsBetween(kind->literals, " ");
        auto known = partsBetween(kind->paths, " ");
        known.emplace_back("role");
        for (const auto& [meaning, path] : board.fields) {
            if (std::ranges::contains(known, meaning)) {
                checkMeaning(path);
            } else if (!std::ranges::contains(words, meaning)) {
                auto both = known;
                both.insert(both.end(), words.begin(), words.end());
                unknown("meaning", meaning, std::move(both));
            }
        }
    }

    void checkOffer(const node::OfferCard& offer)
    {
        m_where = "the offer '" + offer.words + "'";
        checkCondition(
            boost::erase_all_copy(boost::erase_all_copy(offer.when, " and simulated"), ".{node}"),
            m_state);
        checkCondition(boost::erase_all_copy(offer.to, ".{node}"), m_state);
        std::vector<std::string> requests;
        std::ranges::transform(m_card.requests, std::back_inserter(requests),
                               &node::RequestCard::name);
        if (const auto name = offer.request.substr(0, offer.request.find(' '));
            std::ranges::count(requests, name) == 0) {
            unknown("request", name, requests);
        }
    }

    void checkEvidence(const node::EvidenceCard& row)
    {
        m_where = "the evidence for '" + row.invariant + "'";
        checkParameters(
            boost::replace_all_copy(boost::replace_all_copy(row.when, "+", " and "), ">", " and "));
        const auto expect = [&](std::string_view what, const std::string& word, const auto& known) {
            if (!std::ranges::contains(known, word)) {
                unknown(what, word, known);
            }
        };
        std::vector<std::string> invariants;
        std::ranges::transform(m_card.invariants, std::back_inserter(invariants),
                               &node::InvariantCard::name);
        expect("check", row.invariant, invariants);
        auto events =
            m_card.message ? fieldsOf({m_card.message.get()}) : std::vector<std::string>();
        std::ranges::transform(m_card.requests, std::back_inserter(events),
                               &node::RequestCard::name);
        for (const auto& name : row.events) {
            expect("message or request", name, events);
        }
    }

    /// Checks a pattern of the form "Type condition", and returns the shapes that are named Type.
    Shapes checkPattern(const std::string& pattern)
    {
        const auto end = std::min(pattern.find(' '), pattern.size());
        auto types = typesNamed(pattern.substr(0, end));
        if (!types.empty() && end < pattern.size()) {
            checkCondition(std::string_view(pattern).substr(end + 1), types);
        }
        return types;
    }

    /// Checks the subject of an episode row, and returns the shapes at which the paths in the row's
    /// texts and conditions begin.
    Shapes checkSubject(const node::EpisodeCard& row)
    {
        auto roots = m_state;
        for (const auto& [meaning, value] : row.fields) {
            if (meaning == "write" || meaning == "message" || meaning == "reply") {
                roots = checkPattern(value);
            } else if (meaning == "each") {
                roots.clear();
                for (const auto* map : follow(value, m_state)) {
                    addWithHeld(map->of.get(), roots);
                }
            }
        }
        return roots;
    }

    void checkWaits(const std::vector<std::string>& waits)
    {
        std::vector<std::string> names;
        std::ranges::transform(m_card.pictures.waits, std::back_inserter(names),
                               &node::WaitCard::name);
        for (const auto& name : waits) {
            if (!std::ranges::contains(names, name)) {
                unknown("wait", name, names);
            }
        }
    }

    void checkMeter(const node::MeterCard& meter)
    {
        m_where = "the meter '" + meter.words + "'";
        checkCondition(meter.nodes, m_state);
        if (meter.kind == "received") {
            std::ranges::for_each(meter.names, [this](const auto& type) { typesNamed(type); });
        } else if (meter.kind == "waiting" || meter.kind == "awaited") {
            checkWaits(meter.names);
        } else {
            unknown("kind", meter.kind, {"received", "waiting", "awaited"});
        }
    }

    void checkEpisode(const node::EpisodeCard& row)
    {
        const std::map<std::string, std::string> choices{
            {"is", "wait failure fault mishap recovery catchUp adaptation condition"},
            {"tone", "good bad"}};
        const auto meanings = partsBetween(
            "write message reply role state each locks times is needs among "
            "tone title many reason subject wait now band alarm after same none fewer repair",
            " ");
        m_where = "the episode '" + row.name + "'";
        checkParameters(row.when);
        const auto roots = checkSubject(row);
        const auto role =
            m_card.state ? m_card.state->fieldWith(describe::Facet::Role) : std::nullopt;
        for (const auto& [meaning, value] : row.fields) {
            if (!std::ranges::contains(meanings, meaning)) {
                unknown("meaning", meaning, meanings);
            } else if (const auto known = choices.find(meaning); known != choices.end()) {
                if (const auto words = partsBetween(known->second, " ");
                    std::ranges::count(words, value) == 0) {
                    unknown("value", value, words);
                }
            } else if (meaning == "role") {
                checkCondition((role ? m_card.state->fields[*role].name : meaning) + "=" + value,
                               m_state);
            } else if (meaning == "wait") {
                checkWaits(partsBetween(value, "|"));
            } else if (meaning == "among" && pathIn(value) != "member") {
                unknown("field", std::string(pathIn(value)), {"member"});
            } else if (meaning == "needs" || meaning == "fewer") {
                checkSum(value);
            } else if (meaning == "locks") {
                follow(value, m_state);
            } else if (meaning == "after" && !parseDuration(value)) {
                unknown("duration", value, {"10s"});
            } else if ((meaning == "state" || meaning == "none") && !roots.empty()) {
                checkCondition(value, roots);
            } else if ((meaning == "title" || meaning == "many" || meaning == "reason"
                        || meaning == "alarm" || meaning == "same")
                       && !roots.empty()) {
                checkTextCard({"", "", withoutEpisodePlaceholders(value)}, roots);
            }
        }
    }

    void checkStall(const node::StallCard& row)
    {
        const auto meanings =
            partsBetween("lacks among wait episode endedBy label title rule", " ");
        std::vector<std::string> episodes;
        std::ranges::transform(m_card.pictures.episodes, std::back_inserter(episodes),
                               &node::EpisodeCard::name);
        const auto checkNames = [this](const char* what, const std::string& names,
                                       const std::vector<std::string>& known) {
            for (const auto& name : partsBetween(names, "|")) {
                if (!std::ranges::contains(known, name)) {
                    unknown(what, name, known);
                }
            }
        };
        m_where = "the stall '" + row.name + "'";
        checkParameters(row.when);
        for (const auto& [meaning, value] : row.fields) {
            checkNames("meaning", meaning, meanings);
            if (meaning == "lacks") {
                checkNames("value", value, {"quorum", "member", "leader", "capacity"});
            } else if (meaning == "among") {
                checkNames("field", std::string(pathIn(value)), {"member"});
            } else if (meaning == "wait") {
                checkWaits(partsBetween(value, "|"));
            } else if (meaning == "episode" || meaning == "endedBy") {
                checkNames("episode", value, episodes);
            } else if (meaning == "title" || meaning == "rule") {
                checkPlaceholders(value, {"node", "peers", "duration", "quorum", "voters"});
            }
        }
    }

    void checkSum(std::string sum)
    {
        std::ranges::replace(sum, '-', '+');
        for (const auto& term : partsBetween(sum, "+")) {
            if (term != "all" && term != "majority" && !trace::parsedNumber<int>(term)) {
                checkParameters(term);
            }
        }
    }

    /// Removes the placeholders that an episode fills in itself.
    static std::string withoutEpisodePlaceholders(std::string words)
    {
        for (const std::string_view place :
             {"{node}", "{count}", "{duration}", "{peers}", "{subject}", "{actor}"}) {
            for (auto at = words.find(place); at != std::string::npos; at = words.find(place)) {
                words.erase(at, place.size());
            }
        }
        return words;
    }

    /// Checks the value of a board's field. A board reads nested data, so a path may begin in any
    /// of the protocol's types.
    void checkMeaning(const std::string& value)
    {
        if (value.empty() || !ascii::isUpper(value.front())) {
            for (const auto& term : partsBetween(value, " and ")) {
                if (!isParameter(pathIn(term))) {
                    checkCondition(term, m_all);
                }
            }
            return;
        }
        const auto end = std::min(value.find(' '), value.size());
        Shapes types;
        for (const auto& name : partsBetween(std::string_view(value).substr(0, end), "|")) {
            std::ranges::copy(typesNamed(name), std::back_inserter(types));
        }
        if (!types.empty() && end < value.size()) {
            checkCondition(std::string_view(value).substr(end + 1), types);
        }
    }

    const node::Card& m_card;
    Shapes m_state;
    Shapes m_all;
    std::set<const describe::Shape*> m_collected; ///< used only for lookups, never iterated
    std::string m_where;
    std::vector<std::string> m_diagnostics;
};

} // namespace

std::vector<std::string> pictureDiagnostics(const node::Card& card)
{
    return PictureChecker(card).check();
}

std::vector<std::string> pictureDiagnostics()
{
    std::vector<std::string> all;
    for (const auto* protocol : node::catalog()) {
        std::ranges::move(pictureDiagnostics(protocol->card()), std::back_inserter(all));
    }
    return all;
}

} // namespace lightcone::scenario::parser
