#include "engine/session/editing/fault_form.h"

#include "engine/describe/words.h"
#include "engine/faults/actions/verbs.h"
#include "engine/faults/actions/word_reader.h"
#include "engine/scenario/parser/scenario.h"
#include "engine/trace/card_evaluator.h"

#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/replace.hpp>

#include <algorithm>
#include <charconv>
#include <utility>

namespace lightcone::session {
namespace {

constexpr std::string_view strengthPlaceholder = "{strength}";
constexpr std::string_view settingsPlaceholder = "{settings}";

/// Formats a duration without rounding: "437.020123 ms".
std::string exactTimeText(Duration time)
{
    auto text = toScenarioText(time);
    return text.insert(text.find_last_of("0123456789") + 1, " ");
}

/// Separates a number from its unit: "50ms" becomes "50 ms". Other texts stay as they are.
std::string withSpaceBeforeUnit(std::string text)
{
    const auto unit = text.find_first_not_of("+-.0123456789");
    const bool isQuantity = unit != 0 && unit != std::string::npos
        && text.find_first_of(" 0123456789", unit) == std::string::npos;
    return isQuantity ? text.insert(unit, " ") : text;
}

/// Copies the targets of an action into a form.
struct FormTargetReader
{
    FaultForm& form;

    template <class Action>
    void operator()([[maybe_unused]] const Action& act) const
    {
        if constexpr (requires { act.node; }) {
            form.targets = {toText(act.node)};
        } else if constexpr (requires { act.oneWay; }) {
            readEnds(act.from, act.to);
            form.isOneWay = act.oneWay;
        }
    }
    void operator()(const faults::actions::Partition& act) const
    {
        for (std::size_t i = 0; !act.groups.empty() && i < act.groups.front().size(); ++i) {
            form.targets.push_back(toText(act.groups.front()[i]));
        }
    }
    void operator()(const faults::actions::AddRule& act) const
    {
        readEnds(act.from, act.to);
        form.messageType = act.type;
    }
    void operator()(const faults::actions::Request& act) const { readEnds(act.to, {}); }

    void readEnds(const std::optional<faults::actions::NodeReference>& from,
                  const std::optional<faults::actions::NodeReference>& to) const
    {
        if (from) {
            form.targets = {toText(*from)};
        }
        form.peer = to ? toText(*to) : "";
    }
};

/// Returns the line template of the fault kind, with the form's targets filled in.
std::string lineWithTargets(const FaultKind& kind, const FaultForm& form)
{
    const auto names = boost::join(form.targets, " ");
    auto text = form.peer.empty() ? names : names + (form.isOneWay ? " -> " : " ") + form.peer;
    if (kind.shape == FaultTargetShape::Group) {
        text = "{" + names + "}";
    } else if (kind.shape == FaultTargetShape::Links) {
        text = names.empty() ? "network" : "link " + text;
    } else if (kind.shape == FaultTargetShape::Messages) {
        text = form.messageType + (names.empty() ? "" : " from " + names)
            + (form.peer.empty() ? "" : " to " + form.peer);
    }
    return boost::replace_first_copy(kind.line, "{target}", text);
}

/// Returns the part of `line` that stands at the pattern's placeholder, or nullopt if the rest of
/// the line differs from the pattern.
std::optional<std::string> strengthInLine(std::string_view pattern, std::string_view line)
{
    static_assert(strengthPlaceholder.size() == settingsPlaceholder.size());
    const auto at = std::min(pattern.find(strengthPlaceholder), pattern.find(settingsPlaceholder));
    if (at == std::string_view::npos || !line.starts_with(pattern.substr(0, at))) {
        return std::nullopt;
    }
    const auto suffix = pattern.substr(at + strengthPlaceholder.size());
    line.remove_prefix(at);
    if (!line.ends_with(suffix)) {
        return std::nullopt;
    }
    line.remove_suffix(suffix.size());
    const bool isQuoted = line.size() > 1 && line.starts_with('"') && line.ends_with('"');
    return withSpaceBeforeUnit(std::string(isQuoted ? line.substr(1, line.size() - 2) : line));
}

bool startsAnyFault(const faults::actions::Act& act)
{
    const auto role = roleOf(verbOf(act));
    return role == faults::actions::VerbRole::StartsFault
        || role == faults::actions::VerbRole::MomentaryFault;
}

Result<Duration> readPositiveDuration(std::string_view text, Instant start)
{
    const auto time = parseDuration(faults::network::trimmed(text));
    if (time && *time <= Duration::zero()) {
        return fail("expected a duration greater than 0");
    }
    return time ? Result<Duration>(std::min(*time, Instant::max() - start)) : time;
}

std::optional<FaultFieldError> readFormRepetition(const FaultForm& form, FaultValues& values)
{
    if (!values.to) {
        return FaultFieldError{FaultField::Duration,
                               fail("expected a duration, because the fault repeats")};
    }
    const auto period = readPositiveDuration(form.period, values.from);
    if (!period) {
        return FaultFieldError{FaultField::Period, period.error()};
    }
    if (*period <= *values.to - values.from) {
        return FaultFieldError{FaultField::Period,
                               fail("expected a period longer than the duration")};
    }
    const auto text = faults::network::trimmed(form.times);
    std::uint32_t times = 0;
    const auto [last, error] = std::from_chars(text.data(), text.data() + text.size(), times);
    if (error != std::errc{} || last != text.data() + text.size() || times < 2
        || times > faults::actions::maxRepetitions) {
        return FaultFieldError{FaultField::Times,
                               fail("expected a whole number from 2 to "
                                    + std::to_string(faults::actions::maxRepetitions))};
    }
    values.repetition = {*period, times};
    return std::nullopt;
}

void addIfMissing(std::vector<std::string>& names, const std::string& name)
{
    if (!std::ranges::contains(names, name)) {
        names.push_back(name);
    }
}

} // namespace

bool FaultValues::isMomentary() const
{
    return to == from && roleOf(verbOf(act)) != faults::actions::VerbRole::StartsFault;
}

FaultFormModel::FaultFormModel(const trace::RunInfo& about, const std::vector<NodeId>& members,
                               FaultValues original)
    : m_kinds(faultKindsOf(about))
    , m_clusterSize(about.members.size())
    , m_messageTypes{"any"}
    , m_original(std::move(original))
{
    for (const auto id : members) {
        auto& member = m_members.emplace_back(Member{id, about.nameOf(id)});
        const trace::CardEvaluator evaluator(about, nullptr, id);
        for (const auto& kind : m_kinds) {
            member.suitsKind.push_back(std::ranges::all_of(
                kind.targetTerms, [&](const auto& term) { return evaluator.holds(term); }));
        }
    }
    for (const auto& region : about.regions) {
        m_regions.push_back(region.name);
    }
    for (const auto& shape : {about.card.message, about.card.request, about.card.reply}) {
        if (shape && shape->kind != describe::ShapeKind::Variant) {
            addIfMissing(m_messageTypes, shape->name);
        } else if (shape) {
            for (const auto& alternative : shape->fields) {
                addIfMissing(m_messageTypes, alternative.name);
            }
        }
    }
    // A load takes the first free client, so the last client is the least likely to be busy.
    if (const auto* request = std::get_if<faults::actions::Request>(&m_original.act)) {
        m_client = request->from;
    } else if (about.clients.size() > 1) {
        m_client = faults::actions::NodeReference{{about.clients.back()}};
    }
    findOriginalKind();

    auto& form = m_originalForm;
    const auto length = m_original.to.value_or(m_original.from) - m_original.from;
    form.start = exactTimeText(m_original.from.time_since_epoch());
    form.duration = m_original.to && !m_original.isMomentary() ? exactTimeText(length) : "";
    form.repeats = m_original.repetition.has_value();
    form.period = form.repeats ? exactTimeText(m_original.repetition->period) : "";
    form.times = std::to_string(form.repeats ? m_original.repetition->times : 3);
}

void FaultFormModel::findOriginalKind()
{
    const auto act = comparable(m_original.act);
    const auto line = toText(act);
    auto& form = m_originalForm;
    std::visit(FormTargetReader{form}, act);
    for (form.kind = 0; form.kind < m_kinds.size(); ++form.kind) {
        const auto& kind = m_kinds[form.kind];
        form.strength =
            strengthInLine(lineWithTargets(kind, form), line).value_or(kind.defaultStrength);
        if (const auto written = actOfForm(form); written && comparable(*written) == act
            && kind.closesConnections == m_original.closesConnections) {
            return;
        }
    }
    form.strength.clear();
    m_kinds.push_back({toText(m_original.act)});
    for (auto& member : m_members) {
        member.suitsKind.push_back(true);
    }
}

/// Normalizes an act for comparison. Removes the details that the form does not show or that do not
/// change the fault.
faults::actions::Act FaultFormModel::comparable(faults::actions::Act act) const
{
    if (auto* rule = std::get_if<faults::actions::AddRule>(&act)) {
        rule->name.clear();
        rule->chance = rule->chance == 1.0 ? std::nullopt : rule->chance;
    } else if (auto* request = std::get_if<faults::actions::Request>(&act)) {
        request->from.reset();
    } else if (auto* partition = std::get_if<faults::actions::Partition>(&act)) {
        auto& groups = partition->groups;
        const auto namesMembers = [&](const auto& group) {
            return std::ranges::all_of(group, [&](const auto& who) {
                return std::ranges::contains(m_members, toText(who), &Member::name);
            });
        };
        // The members that a partition does not name form a group implicitly. So of two groups that
        // cover the cluster, keep only the smaller group.
        if (groups.size() == 2 && groups[0].size() + groups[1].size() == m_clusterSize
            && std::ranges::all_of(groups, namesMembers)) {
            groups.erase(groups.begin() + (groups[0].size() <= groups[1].size() ? 1 : 0));
        }
    }
    return act;
}

Result<faults::actions::Act> FaultFormModel::actOfForm(const FaultForm& form) const
{
    const auto& kind = m_kinds.at(form.kind);
    if (kind.shape == FaultTargetShape::None) {
        return m_original.act;
    }
    auto line = lineWithTargets(kind, form);
    std::string value(faults::network::trimmed(form.strength));
    const auto invalid = [&] {
        return fail("expected a value such as " + kind.defaultStrength + ", found '"
                    + std::string(faults::network::trimmed(form.strength)) + "'");
    };
    if (!kind.strengthLabel.empty() && value.empty()) {
        return fail("expected a value such as " + kind.defaultStrength);
    }
    if (const auto at = line.find(strengthPlaceholder); at != std::string::npos) {
        if (value.find_first_of("+-.0123456789") == 0) {
            std::erase(value, ' '); // turns "50 ms" into "50ms", but keeps "exp 3ms"
        }
        line.replace(at, strengthPlaceholder.size(),
                     line[at - 1] == '=' ? describe::quoted(value) : value);
    } else {
        boost::replace_first(line, settingsPlaceholder, value);
    }
    const auto parsed = scenario::parser::parseLine(line);
    if (!parsed) {
        return parsed.error();
    }
    const auto* written = std::get_if<faults::actions::Act>(&parsed->statement);
    if (written == nullptr || parsed->length || parsed->repetition) {
        return invalid();
    }
    auto act = comparable(*written);
    if (auto* request = std::get_if<faults::actions::Request>(&act)) {
        request->from = m_client;
        if (faults::actions::isNumber(kind.defaultStrength) && !faults::actions::isNumber(value)) {
            return invalid();
        }
    } else if (!startsAnyFault(act)) {
        return invalid();
    } else if (const auto* link = std::get_if<faults::actions::ConfigureLink>(&act)) {
        if (const auto change = changeOf(*link); !change) {
            return change.error();
        }
    } else if (auto* rule = std::get_if<faults::actions::AddRule>(&act)) {
        const auto* old = std::get_if<faults::actions::AddRule>(&m_original.act);
        rule->name = old != nullptr ? old->name : "";
    }
    return act;
}

std::vector<std::string> FaultFormModel::namesFor(std::size_t kind) const
{
    std::vector<std::string> names;
    for (const auto& member : m_members) {
        if (member.suitsKind.at(kind)) {
            names.push_back(member.name);
        }
    }
    return names;
}

std::vector<std::string> FaultFormModel::targetChoices(const FaultForm& form) const
{
    using enum FaultTargetShape;
    const auto shape = m_kinds.at(form.kind).shape;
    if (shape == None) {
        return {};
    }
    auto names = namesFor(form.kind);
    if (shape == NodeOrRegion || shape == Link) {
        names.insert(names.end(), m_regions.begin(), m_regions.end());
    } else if (shape == Links || shape == Messages) {
        names.insert(names.begin(), "");
    }
    if (form.kind == m_originalForm.kind) { // a scenario can also name a client or a role
        for (const auto& name : m_originalForm.targets) {
            addIfMissing(names, name);
        }
    }
    return names;
}

std::vector<std::string> FaultFormModel::peerChoices(const FaultForm& form) const
{
    using enum FaultTargetShape;
    const auto shape = m_kinds.at(form.kind).shape;
    const bool hasPeer = shape == Messages
        || (!form.targets.empty() && (shape == Link || shape == Links || shape == Connections));
    if (!hasPeer) {
        return {};
    }
    const auto target = form.targets.empty() ? "" : form.targets.front();
    auto names = std::ranges::contains(m_regions, target) ? m_regions : namesFor(form.kind);
    if (form.kind == m_originalForm.kind && form.targets == m_originalForm.targets
        && !m_originalForm.peer.empty()) {
        addIfMissing(names, m_originalForm.peer);
    }
    std::erase(names, target);
    if (shape != Link) {
        names.insert(names.begin(), "");
    }
    return names;
}

std::vector<std::string> FaultFormModel::messageTypeChoices(const FaultForm& form) const
{
    if (m_kinds.at(form.kind).shape != FaultTargetShape::Messages) {
        return {};
    }
    auto types = m_messageTypes;
    addIfMissing(types, m_originalForm.messageType);
    return types;
}

bool FaultFormModel::hasDirection(const FaultForm& form) const
{
    const auto shape = m_kinds.at(form.kind).shape;
    return !form.peer.empty() && shape != FaultTargetShape::Messages
        && shape != FaultTargetShape::None;
}

bool FaultFormModel::hasDuration(const FaultForm& form) const
{
    if (m_kinds.at(form.kind).shape == FaultTargetShape::None) {
        return !m_original.isMomentary();
    }
    const auto act = actOfForm(form);
    return !act || roleOf(verbOf(*act)) != faults::actions::VerbRole::MomentaryFault;
}

FaultForm FaultFormModel::withKind(FaultForm form, std::size_t kind) const
{
    form.kind = kind;
    form.strength =
        kind == m_originalForm.kind ? m_originalForm.strength : m_kinds.at(kind).defaultStrength;
    const auto choices = targetChoices(form);
    auto targets = form.targets;
    std::erase_if(targets, [&](const auto& name) { return !std::ranges::contains(choices, name); });
    if (targets.empty() && !choices.empty()) {
        targets = {choices.front()};
    }
    if (m_kinds[kind].shape != FaultTargetShape::Group && targets.size() > 1) {
        targets.resize(1);
    }
    return withTargets(std::move(form), std::move(targets));
}

FaultForm FaultFormModel::withTargets(FaultForm form, std::vector<std::string> targets) const
{
    std::erase(targets, "");
    form.targets = std::move(targets);
    if (const auto peers = peerChoices(form); std::ranges::count(peers, form.peer) == 0) {
        form.peer = peers.empty() ? "" : peers.front();
    }
    return form;
}

FaultForm FaultFormModel::withRepeats(FaultForm form, bool repeats) const
{
    form.repeats = repeats;
    const auto length = readPositiveDuration(hasDuration(form) ? form.duration : "", {});
    const auto period = readPositiveDuration(form.period, {});
    if (repeats && (!period || (length && *period <= *length))) {
        form.period = length ? exactTimeText(std::min(*length, Duration::max() / 2) * 2) : "1 s";
    }
    return form;
}

std::variant<FaultValues, FaultFieldError> FaultFormModel::read(const FaultForm& form,
                                                                Instant end) const
{
    const auto& kind = m_kinds.at(form.kind);
    if (kind.shape == FaultTargetShape::Group
        && (form.targets.empty() || form.targets.size() >= m_members.size())) {
        return FaultFieldError{FaultField::Target, fail("expected some of the nodes, but not all")};
    }
    auto act = actOfForm(form);
    if (!act) {
        return FaultFieldError{
            kind.strengthLabel.empty() ? FaultField::Target : FaultField::Strength, act.error()};
    }
    FaultValues values{comparable(*act) == comparable(m_original.act) ? m_original.act : *act,
                       kind.shape == FaultTargetShape::None ? m_original.closesConnections
                                                            : kind.closesConnections};
    const auto start = parseDuration(faults::network::trimmed(form.start));
    if (!start) {
        return FaultFieldError{FaultField::Start, start.error()};
    }
    values.from = Instant(*start);
    if (values.from < Instant{} || values.from > end) {
        return FaultFieldError{
            FaultField::Start,
            fail("expected a time from 0 s to " + exactTimeText(end.time_since_epoch()))};
    }
    if (!hasDuration(form)) {
        values.to = values.from;
    } else if (!faults::network::trimmed(form.duration).empty()) {
        const auto length = readPositiveDuration(form.duration, values.from);
        if (!length) {
            return FaultFieldError{FaultField::Duration, length.error()};
        }
        values.to = values.from + *length;
    }
    if (auto error = form.repeats ? readFormRepetition(form, values) : std::nullopt) {
        return std::move(*error);
    }
    return values;
}

NodeId FaultFormModel::movableNode() const
{
    const auto& targets = m_originalForm.targets;
    const auto member = std::ranges::find(
        m_members, targets.empty() ? m_originalForm.peer : targets.front(), &Member::name);
    return member != m_members.end() ? member->id : NodeId{};
}

std::vector<NodeId> FaultFormModel::replacementNodes() const
{
    const auto& form = m_originalForm;
    const auto movable = movableNode();
    // If the request matches no fault kind, the form does not know which nodes accept it. Only the
    // protocol's card has that information.
    const bool isUnknownRequest = m_kinds[form.kind].shape == FaultTargetShape::None
        && std::holds_alternative<faults::actions::Request>(m_original.act);
    const bool isDirected =
        form.isOneWay || std::holds_alternative<faults::actions::AddRule>(m_original.act);
    std::vector<NodeId> nodes;
    for (const auto& member : m_members) {
        const bool changesNothing = member.id == movable
            || std::ranges::contains(form.targets, member.name)
            || (member.name == form.peer && !isDirected);
        if (movable && !isUnknownRequest && member.suitsKind[form.kind] && !changesNothing) {
            nodes.push_back(member.id);
        }
    }
    return nodes;
}

std::string FaultFormModel::nounOf(const FaultForm& form) const
{
    const auto& kind = m_kinds.at(form.kind);
    if (kind.isOfProtocol || kind.shape == FaultTargetShape::None) {
        return "Fault";
    }
    return kind.label;
}

std::string FaultFormModel::targetTextOf(const FaultForm& form) const
{
    const auto names = boost::join(form.targets, ", ");
    if (names.empty() || form.peer.empty()) {
        return names + form.peer;
    }
    return names + (hasDirection(form) && !form.isOneWay ? "–" : "→") + form.peer;
}

} // namespace lightcone::session
