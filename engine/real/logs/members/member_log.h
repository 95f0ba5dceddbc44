#pragma once

#include "engine/real/logs/importer.h"
#include "engine/real/logs/input/lines.h"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// A format's own line is looked for this far into a line.
constexpr std::size_t longestPrefix = 400;

/// What a line of a Raft library means. Its nodes are those of MemberLog::member().
struct RaftLineMeaning
{
    enum class MessageEvent : std::uint8_t {
        None,
        SendsVoteRequest, ///< it sends a request for a vote or pre-vote to facts.peer
        ReceivesVoteRequest, ///< it receives one
        ReceivesVote,
        Receives, ///< another message
    };

    RaftFacts facts{};
    MessageEvent arrow = MessageEvent::None;
    std::optional<bool> grantsVote{}; ///< it sends its vote, or its refusal
    std::string_view message{}; ///< Receives: its name; facts.ballot is its term
    bool ignored = false; ///< the received message has no effect, for facts.why
};

/// One line of a member's log.
struct MemberLine
{
    NodeId node{}; ///< none: the member of the lines around it
    std::optional<Timestamp> stamp{};
    std::string_view text{};
    std::string_view topic{};
    bool isForeign = false; ///< only the prefix is known, so another program may have written it
    bool starts = false; ///< the process has begun
    bool startsEmpty = false; ///< it says that it has no stored state
    std::string_view cluster{}; ///< the id that such a line gives its cluster
    RaftLineMeaning* meaning = nullptr; ///< from MemberLog::sentence()

    // MemberLog fills these in.
    LineLocation location{};
    std::uint32_t stream = 0; ///< one file, and in it one host, container or product
    std::uint32_t block = 0; ///< lines that nothing foreign parts
    std::string_view stackTrace{}; ///< the lines of a stack trace after it
    std::uint32_t lines = 1; ///< with those of `trace`
    bool stops = false; ///< the last line of a shutdown
    analysis::checkers::raft::Action seam = analysis::checkers::raft::Action::None;

    [[nodiscard]] ElectionClue clue() const
    {
        return meaning != nullptr ? meaning->facts.clue : ElectionClue::None;
    }
};

/// The logs of the members of Raft clusters, as operators have them: a file for each, or excerpts
/// in one text. It finds each line's member and each member's cluster and order, pairs the votes,
/// and fills a builder. An importer only says what one line means.
class MemberLog
{
public:
    /// Where the format's own line begins, behind a prefix of any form.
    using LineStartFinder = std::size_t (*)(std::string_view);

    /// Fills in the line, and returns whether it is one of this format.
    using Reader = std::function<bool(const TextLine&, MemberLine&)>;

    /// inputs: the places of those among the job's that it reads; none: all.
    explicit MemberLog(const ImportJob&, std::vector<std::uint32_t> inputs = {});

    /// False if the job was cancelled.
    [[nodiscard]] bool read(LineStartFinder, const Reader&);

    /// One run for each cluster.
    Result<std::vector<ImportedRun>> finish(const std::string& format);

    /// In place of finish(): adds the lines to another run, which has a node for each input.
    void addTo(RunBuilder&, const std::map<std::uint32_t, std::string>& nodeOfInput);

    // For the reader.
    NodeId member(std::string_view id);
    [[nodiscard]] NodeId aliased(std::string_view id) const; ///< none unless alias() has had it
    void alias(NodeId other, NodeId member); ///< another id of the member; the first call counts
    void merge(NodeId other, NodeId member); ///< they are one, with all their other ids
    void setName(NodeId, std::string_view); ///< for its lane, unless two members have it
    void setCluster(NodeId, std::string_view cluster);
    void addConfiguration(std::span<const NodeId>); ///< these are all members of one cluster

    /// Moves the line to that product's stream; without one, to the stream that was used last.
    void assignToProduct(MemberLine&, std::string_view product);

    RaftLineMeaning& newMeaning() { return m_sentences.emplace_back(); }
    std::string_view storeText(std::string text) { return m_texts.emplace_back(std::move(text)); }
    [[nodiscard]] std::deque<MemberLine>& lines() { return m_lines; } ///< so far
    [[nodiscard]] const ImportJob& job() const { return m_job; }

private:
    friend class MemberWriter;
    friend class ClusterFinder;

    struct MemberInfo
    {
        std::string id;
        std::string name{};
        std::string cluster{};
        bool hasSeveralNames =
            false; ///< etcd derives an id from an address, which others may reuse
        NodeId sameAs{};
        NodeId configuredWith{}; ///< a member of its first configuration; may be itself
        std::size_t run = 0;
    };

    struct Stream
    {
        std::string name;
        std::uint32_t parent = 0; ///< differs if only a prefix of an unknown form tells them apart
        std::string product{};
        std::map<std::string, std::uint32_t, std::less<>> ofProducts{};
        std::uint32_t current = 0; ///< among those
        std::string_view program{}; ///< of its newest line that is not foreign
        std::uint64_t highestTerm = 0;
    };

    struct UnparsedLine
    {
        LineLocation location;
        std::string_view text;
    };

    /// Where the reading of one input stands.
    struct ReadState
    {
        std::uint32_t input = 0;
        std::map<std::pair<std::uint32_t, std::string_view>, std::uint32_t> streams{};
        bool follows = false; ///< a line that was understood
        bool followsMember = false; ///< and a member has written one since the last that was not
        std::string buffer{};
    };

    std::uint32_t streamOf(ReadState&, std::string_view source,
                           std::optional<std::uint32_t> parent);
    void readLine(const TextLine&, LineStartFinder, const Reader&, ReadState&);
    bool readFatalLine(const TextLine&, MemberLine&);
    void checkTruncation(const TextLine&, MemberLine&);
    void findMembers();
    void nameMembers();
    [[nodiscard]] NodeId resolved(NodeId) const;
    MemberInfo& memberInfo(NodeId id) { return m_members[id.value - 1]; }

    const ImportJob& m_job;
    std::vector<std::uint32_t> m_inputs;
    std::deque<MemberLine> m_lines;
    std::deque<RaftLineMeaning> m_sentences;
    std::deque<std::string> m_texts;
    std::vector<UnparsedLine> m_unread;
    std::vector<std::string> m_remarks;
    std::uint32_t m_block = 0;
    std::deque<Stream> m_streams;
    std::vector<MemberInfo> m_members; ///< by NodeId, from 1
    std::vector<std::pair<NodeId, NodeId>> m_links; ///< members of one configuration
    std::map<std::string, NodeId, std::less<>> m_ids;
};

/// Gives the messages of Raft the words that they have in our own.
void describeRaftMessages(node::Card&);

} // namespace lightcone::real::logs
