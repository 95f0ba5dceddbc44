#include "engine/real/logs/members/member_log.h"

#include "engine/real/logs/input/node_names.h"
#include "engine/real/logs/input/systemd.h"
#include "engine/real/logs/input/zones.h"
#include "engine/real/logs/members/clusters.h"
#include "engine/real/logs/members/format_scanner.h"
#include "engine/real/logs/members/member_writer.h"

#include <algorithm>
#include <numeric>

namespace lightcone::real::logs {
namespace {

/// Returns "vault-0" for "vault-0.vault-internal.svc:8201", and the first group of a UUID. Returns
/// an empty string for other ids.
std::string_view shortNameOf(std::string_view id)
{
    constexpr std::size_t uuidLength = 36;
    if (id.size() == uuidLength && id[8] == '-' && id[13] == '-') {
        return id.substr(0, 8);
    }
    const bool isHost = containsText(id, ":") && id.front() > '9' && id.front() != '[';
    return isHost && id.find('.') < id.find(':') ? id.substr(0, id.find('.')) : std::string_view();
}

/// Reconciles the time zones within each file. The RunBuilder does this too, but excerpts and
/// clusters are separated by their timestamps before it gets the lines.
void settleZonesOfLines(std::deque<MemberLine>& lines)
{
    const auto isConverted = [](const MemberLine& line) {
        return line.stamp && line.stamp->zone.value_or(0) != 0;
    };
    if (std::ranges::none_of(lines, isConverted)) {
        return;
    }
    std::map<std::uint32_t, std::vector<Timestamp*>> files;
    for (auto& line : lines) {
        if (line.stamp && line.stamp->since == Timestamp::Origin::Epoch) {
            files[line.location.input].push_back(&*line.stamp);
        }
    }
    reconcileTimeZones(files, &Timestamp::time);
}

} // namespace

MemberLogImporter::MemberLogImporter(const ImportJob& job, std::vector<std::uint32_t> inputs)
    : m_job(job)
    , m_inputs(std::move(inputs))
    , m_fileNodes(nodesOfFiles(job.inputs))
{
    if (m_inputs.empty()) {
        m_inputs.resize(job.inputs.size());
        std::iota(m_inputs.begin(), m_inputs.end(), 0);
    }
}

bool MemberLogImporter::read(LineStartFinder beginning, const Reader& reader)
{
    for (const auto input : m_inputs) {
        ReadState at{input};
        LineIterator lines(m_job.inputs[input].text);
        ++m_block;
        std::size_t count = 0;
        for (TextLine given; lines.next(given);) {
            if (count++ % 4096 == 0 && !m_job.reportProgress(input, lines.offset())) {
                return false;
            }
            readLine(given, beginning, reader, at);
        }
    }
    settleZonesOfLines(m_lines);
    return true;
}

std::uint32_t MemberLogImporter::streamOf(ReadState& at, std::string_view source,
                                          std::optional<std::uint32_t> parent)
{
    const auto next = static_cast<std::uint32_t>(m_streams.size());
    const auto [stream, isNew] = at.streams.try_emplace({parent ? *parent + 1 : 0, source}, next);
    if (isNew) {
        m_streams.push_back(
            {source.empty() ? m_fileNodes[at.input] : std::string(source), parent.value_or(next)});
        m_streams.back().current = next;
    }
    return stream->second;
}

void MemberLogImporter::readLine(const TextLine& written, LineStartFinder beginning,
                                 const Reader& reader, ReadState& at)
{
    auto given = stripWrappers(written, at.buffer);
    if (given.text.data() == at.buffer.data()) {
        given.text = storeText(std::string(given.text));
    }
    MemberLine line{.stamp = given.stamp,
                    .location = {at.input, given.number},
                    .stream = streamOf(at, given.source, std::nullopt),
                    .block = m_block};
    if (const auto begin = beginning(given.text); begin > 0) {
        if (const auto source = sourceInPrefix(given.text.substr(0, begin)); !source.empty()) {
            line.stream = streamOf(at, source, line.stream);
        }
        given.text.remove_prefix(begin);
    }
    const bool isDead = at.follows && m_lines.back().clue() == ElectionClue::Fatal;
    if (readExitLine(given, line) || (at.followsMember && !isDead && readFatalLine(given, line))
        || reader(given, line)) {
        auto& stream = m_streams[line.stream];
        stream.program = line.isForeign ? stream.program : given.program;
        checkTruncation(given, line);
        m_lines.push_back(line);
        at.follows = true;
        at.followsMember = at.followsMember || !line.isForeign;
    } else if (at.follows
               && (isContinuationLine(written.text) || isContinuationLine(given.text)
                   || (isDead && (containsText(given.text, "0x") || isFatalLine(given.text))))) {
        auto& last = m_lines.back();
        const auto* first = last.stackTrace.empty() ? given.whole.data() : last.stackTrace.data();
        last.stackTrace = {first, given.whole.data() + given.whole.size()};
        ++last.lines;
    } else {
        m_unread.push_back({line.location, given.whole});
        at.follows = false;
        at.followsMember = false;
        ++m_block;
        if (given.isTruncated && given.text.starts_with('{') && !given.text.ends_with('}')) {
            m_remarks.push_back(truncationRemark(m_job.inputs[at.input]));
        }
    }
}

/// Reads a crash message of the language runtime, such as "panic: …", which does not have the log's
/// format.
bool MemberLogImporter::readFatalLine(const TextLine& given, MemberLine& line)
{
    if (!isFatalLine(given.text)) {
        return false;
    }
    const auto stream = m_streams[line.stream].current;
    if (given.program != m_streams[stream].program) {
        return false;
    }
    line.stream = stream;
    line.text = given.text;
    line.meaning = &newMeaning();
    line.meaning->facts.clue = ElectionClue::Fatal;
    return true;
}

bool MemberLogImporter::readExitLine(const TextLine& given, MemberLine& line)
{
    if (!given.exitCode) {
        return false;
    }
    line.stream = m_streams[line.stream].current;
    line.text = given.text;
    line.isForeign = true; // The container that exited may not be a cluster member.
    line.meaning = &newMeaning();
    line.meaning->facts.clue = clueOfExit(given);
    return true;
}

/// Checks a last line that has no newline. Its facts are dropped only if its term seems to have
/// lost digits, for example "term 1" after "term 12".
void MemberLogImporter::checkTruncation(const TextLine& given, MemberLine& line)
{
    const auto term = line.meaning != nullptr ? line.meaning->facts.term : std::nullopt;
    auto& highest = m_streams[line.stream].highestTerm;
    const auto& input = m_job.inputs[line.location.input];
    if (given.isTruncated && term && given.text.back() >= '0' && given.text.back() <= '9'
        && (input.isTruncated || isTruncatedNumber(*term, highest))) {
        line.meaning = nullptr;
        m_remarks.push_back(truncationRemark(input));
    }
    highest = std::max(highest, term.value_or(0));
}

void MemberLogImporter::assignToProduct(MemberLine& line, std::string_view product)
{
    auto& stream = m_streams[line.stream];
    if (!product.empty() && stream.product.empty()) {
        stream.product = product;
        stream.ofProducts.emplace(product, line.stream);
    } else if (const auto known = stream.ofProducts.find(product);
               known != stream.ofProducts.end()) {
        stream.current = known->second;
    } else if (!product.empty()) {
        const auto next = stream.current = static_cast<std::uint32_t>(m_streams.size());
        stream.ofProducts.emplace(product, next);
        m_streams.push_back({stream.name + " " + std::string(product), next, std::string(product)});
    }
    line.stream = stream.current;
}

NodeId MemberLogImporter::member(std::string_view id)
{
    if (id.empty()) {
        return {};
    }
    auto found = m_ids.find(id);
    if (found == m_ids.end()) {
        m_members.push_back({std::string(id)});
        found = m_ids.emplace(id, NodeId(static_cast<std::uint32_t>(m_members.size()))).first;
    }
    return found->second;
}

NodeId MemberLogImporter::aliased(std::string_view id) const
{
    const auto found = m_ids.find(id);
    return found != m_ids.end() && resolved(found->second) != found->second ? found->second
                                                                            : NodeId();
}

void MemberLogImporter::alias(NodeId other, NodeId member)
{
    if (other && !memberInfo(other).sameAs) {
        merge(other, member);
    }
}

void MemberLogImporter::merge(NodeId other, NodeId member)
{
    other = resolved(other);
    member = resolved(member);
    if (other && member && other != member) {
        memberInfo(other).sameAs = member;
    }
}

void MemberLogImporter::setName(NodeId member, std::string_view name)
{
    if (member && memberInfo(member).name.empty()) {
        memberInfo(member).name = name;
    } else if (member && !name.empty() && name != memberInfo(member).name) {
        memberInfo(member).hasSeveralNames = true;
    }
}

void MemberLogImporter::setCluster(NodeId member, std::string_view cluster)
{
    if (member && memberInfo(member).cluster.empty()) {
        memberInfo(member).cluster = cluster;
    }
}

void MemberLogImporter::addConfiguration(std::span<const NodeId> members)
{
    for (const auto each : members) {
        if (each && members.front() && memberInfo(each).configuredWith != members.front()) {
            memberInfo(each).configuredWith = members.front();
            m_links.emplace_back(each, members.front());
        }
    }
}

NodeId MemberLogImporter::resolved(NodeId member) const
{
    // A real member has few ids. The limit keeps a long chain of aliases in hostile input cheap.
    constexpr int maxIds = 16;
    for (int i = 0; member && i < maxIds && m_members[member.value - 1].sameAs; ++i) {
        member = m_members[member.value - 1].sameAs;
    }
    return member;
}

/// Assigns a member to each line that names none. The line gets the member of the nearest line that
/// names one, first within its block and then within its stream. The first lines of a starting
/// process get the member of the lines after them.
void MemberLogImporter::findMembers()
{
    // A prefix whose lines never name a member is noise, not a separate source. Move those lines to
    // the parent stream.
    std::vector<bool> namesMember(m_streams.size());
    for (const auto& line : m_lines) {
        namesMember[line.stream] = namesMember[line.stream] || line.node;
    }
    for (auto& line : m_lines) {
        const auto parent = m_streams[line.stream].parent;
        line.stream = !namesMember[line.stream] && namesMember[parent] ? parent : line.stream;
    }
    const auto spread = [this](auto first, auto last, bool withinBlock, bool forwards) {
        std::vector<const MemberLine*> nearest(m_streams.size());
        for (; first != last; ++first) {
            auto& known = nearest[first->stream];
            if (known != nullptr && withinBlock
                && (known->block != first->block || (forwards && first->starts))) {
                known = nullptr;
            }
            if (first->node) {
                known = &*first;
            } else if (known != nullptr) {
                first->node = known->node;
            }
        }
    };
    for (const bool withinBlock : {true, false}) {
        spread(m_lines.begin(), m_lines.end(), withinBlock, true);
        spread(m_lines.rbegin(), m_lines.rend(), withinBlock, false);
    }
    // A prefix may also name a component of one program, such as "[raft]" or "[store]". If a parent
    // stream has only one member, the remaining lines belong to that member.
    // `ofParents` holds nullopt for a parent stream with several members.
    std::map<std::uint32_t, std::optional<NodeId>> ofParents;
    std::vector<bool> isOwn(m_streams.size());
    for (const auto& line : m_lines) {
        isOwn[line.stream] = isOwn[line.stream] || !line.isForeign;
        if (const auto node = resolved(line.node)) {
            auto& only = ofParents.try_emplace(m_streams[line.stream].parent, node).first->second;
            only = only == node ? only : std::nullopt;
        }
    }
    for (auto& line : m_lines) {
        if (!line.node && isOwn[line.stream]) {
            const auto& stream = m_streams[line.stream];
            const auto only = ofParents[stream.parent].value_or(NodeId());
            line.node = only ? only : member(stream.name.empty() ? "member" : stream.name);
        } else if (!line.node) {
            m_unread.push_back({line.location, line.text});
        }
    }
    std::erase_if(m_lines, [](const MemberLine& line) { return !line.node; });
}

/// Merges ids that differ only in spelling, such as localhost:8300 and 127.0.0.1:8300. Then gives
/// each member its best name.
void MemberLogImporter::nameMembers()
{
    std::map<std::string_view, std::optional<NodeId>> named; // nullopt if members share the name
    for (const auto& [id, each] : m_ids) {
        if (std::string_view port = id; takePrefix(port, "localhost:")) {
            const auto same = m_ids.find("127.0.0.1:" + std::string(port));
            merge(each, same != m_ids.end() ? same->second : NodeId());
        }
        if (!memberInfo(each).name.empty()) {
            auto& only = named.try_emplace(memberInfo(each).name, resolved(each)).first->second;
            only = only == resolved(each) ? only : std::nullopt;
        }
    }
    for (const auto& [id, each] : m_ids) {
        if (const auto same = named.find(id);
            same != named.end() && memberInfo(each).name.empty()) {
            alias(each, same->second.value_or(NodeId()));
        }
    }
    for (const auto& [id, each] : m_ids) {
        setName(resolved(each), memberInfo(each).name);
        setCluster(resolved(each), memberInfo(each).cluster);
    }
    for (const auto& [id, each] : m_ids) {
        setName(each, shortNameOf(id));
    }
    for (auto& line : m_lines) {
        line.node = resolved(line.node);
    }
}

Result<std::vector<ImportedRun>> MemberLogImporter::finish(const std::string& format)
{
    findMembers();
    if (m_lines.empty()) {
        return Error{"expected lines of " + format + ", found none", m_job.inputs.front().name};
    }
    nameMembers();
    std::vector<LoggedCluster> clusters;
    for (auto& each : ClusterFinder(*this).find()) {
        std::ranges::move(generationsOf(std::move(each)), std::back_inserter(clusters));
    }
    if (clusters.size() > limits::runs) {
        return Error{"expected the logs of at most " + std::to_string(limits::runs) + " clusters",
                     m_job.inputs.front().name};
    }
    std::vector<ImportedRun> runs;
    for (auto& cluster : clusters) {
        RunBuilder builder(format, m_job.inputs);
        builder.report().name = clusters.size() > 1 ? cluster.name : "";
        builder.raftOptions().mayBeSeveralClusters = cluster.isUncertain;
        MemberWriter writer(*this, builder, cluster.number);
        if (runs.empty()) {
            writer.addRemainingLines();
        }
        writer.addMembers(cluster.members);
        auto run = builder.finish(m_job.finishProgress());
        if (!run) {
            return run.error();
        }
        runs.push_back(std::move(*run));
    }
    return runs;
}

void MemberLogImporter::addTo(RunBuilder& builder,
                              const std::map<std::uint32_t, std::string>& nodeOfInput)
{
    for (auto& line : m_lines) {
        const auto lane = member(nodeOfInput.at(line.location.input));
        merge(line.node, lane);
        line.node = lane;
    }
    LinesOfMembers members;
    for (auto& line : m_lines) {
        line.node = resolved(line.node);
        memberInfo(line.node).name.clear();
        members[line.node].push_back(&line);
    }
    MemberWriter writer(*this, builder, std::nullopt);
    writer.addRemainingLines();
    writer.addMembers(members);
}

void describeRaftMessages(node::Card& card)
{
    using node::Voice;
    card.pictures.messages = {
        {"RequestPreVote", "", "PreVote"},
        {"PreVote", "granted", "you could", Voice::Consent},
        {"PreVote", "", "", Voice::Refusal},
        {"RequestVote", "term", "RequestVote, term {term}"},
        {"Vote", "granted", "yes", Voice::Consent},
        {"Vote", "", "", Voice::Refusal},
        {"Heartbeat", "", "heartbeat", Voice::Routine},
        {"HeartbeatAnswer", "", "", Voice::Routine},
        {"AppendEntries", "entries", "AppendEntries {entries}"},
        {"Appended", "success", "ok, up to {index}", Voice::Consent},
        {"Appended", "index", "", Voice::Refusal},
        {"TimeoutNow", "", "take over"},
    };
}

} // namespace lightcone::real::logs
