#pragma once

#include "engine/real/logs/importer.h"
#include "engine/real/logs/input/lines.h"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace lightcone::real::logs {

/// The max length of an unknown prefix in front of the format's own part of a line.
constexpr std::size_t longestPrefix = 400;

/// The meaning of one log line of a Raft library. Its node ids come from
/// MemberLogImporter::member().
struct RaftLineMeaning
{
    enum class MessageEvent : std::uint8_t {
        None,
        SendsVoteRequest, ///< the node asks facts.peer for a vote or pre-vote
        ReceivesVoteRequest, ///< the node is asked for a vote or pre-vote
        ReceivesVote,
        Receives, ///< the node receives any other message
    };

    RaftFacts facts{};
    MessageEvent arrow = MessageEvent::None;
    std::optional<bool> grantsVote{}; ///< true if the node grants its vote, false if it refuses
    /// For Receives: the message's name; facts.ballot is the message's term.
    std::string_view message{};
    /// True if the received message has no effect; facts.why gives the reason.
    bool ignored = false;
};

/// One line of a member's log.
struct MemberLine
{
    NodeId node{}; ///< if none, the line belongs to the member of the surrounding lines
    std::optional<Timestamp> stamp{};
    std::string_view text{};
    std::string_view topic{};
    /// True if only the prefix is recognised, so another program may have written the line.
    bool isForeign = false;
    bool starts = false; ///< true if the line reports the start of the process
    bool startsEmpty = false; ///< true if the member reports that it has no stored state
    std::string_view cluster{}; ///< the cluster id that such a start line states
    RaftLineMeaning* meaning = nullptr; ///< allocated by MemberLogImporter::newMeaning()

    // MemberLogImporter fills in the following members.
    LineLocation location{};
    std::uint32_t stream = 0; ///< identifies one host, container or product within one file
    std::uint32_t block = 0; ///< shared by consecutive lines with no unrecognised text between them
    std::string_view stackTrace{}; ///< the stack trace that follows the line
    std::uint32_t lines = 1; ///< including the lines of `stackTrace`
    bool stops = false; ///< true for the last line of a shutdown
    analysis::checkers::raft::Action seam = analysis::checkers::raft::Action::None;

    [[nodiscard]] ElectionClue clue() const
    {
        return meaning != nullptr ? meaning->facts.clue : ElectionClue::None;
    }
};

/// Imports the logs of Raft cluster members as operators have them: one file per member, or
/// excerpts in one text. The importer of a format only parses single lines. MemberLogImporter finds
/// the member of each line, and the cluster and line order of each member. It then pairs the votes
/// and fills a RunBuilder.
class MemberLogImporter
{
public:
    /// Returns the position at which the format's own part of a line begins, after a prefix of any
    /// form.
    using LineStartFinder = std::size_t (*)(std::string_view);

    /// Fills in the MemberLine. Returns false if the line does not have this format.
    using Reader = std::function<bool(const TextLine&, MemberLine&)>;

    /// `inputs` holds the indices of the job's inputs to read. If it is empty, all inputs are read.
    explicit MemberLogImporter(const ImportJob&, std::vector<std::uint32_t> inputs = {});

    /// Reads all lines. Returns false if the job was cancelled.
    [[nodiscard]] bool read(LineStartFinder, const Reader&);

    /// Returns one run for each cluster.
    Result<std::vector<ImportedRun>> finish(const std::string& format);

    /// Adds the lines to another importer's run, which has a node for each input. Call this instead
    /// of finish().
    void addTo(RunBuilder&, const std::map<std::uint32_t, std::string>& nodeOfInput);

    // The following functions are for the Reader.
    NodeId member(std::string_view id);
    /// Returns no node unless the id's member was merged into another.
    [[nodiscard]] NodeId aliased(std::string_view id) const;
    /// Gives `member` another id; only the first call for `other` counts.
    void alias(NodeId other, NodeId member);
    void merge(NodeId other, NodeId member); ///< makes both one member, with all their ids
    /// Names the member's lane, unless two members have the same name.
    void setName(NodeId, std::string_view);
    void setCluster(NodeId, std::string_view cluster);
    /// Records that the nodes are members of one cluster.
    void addConfiguration(std::span<const NodeId>);

    /// Moves the line to the stream of `product`. If `product` is empty, moves it to the stream
    /// that was used last.
    void assignToProduct(MemberLine&, std::string_view product);

    RaftLineMeaning& newMeaning() { return m_sentences.emplace_back(); }
    std::string_view storeText(std::string text) { return m_texts.emplace_back(std::move(text)); }
    [[nodiscard]] std::deque<MemberLine>& lines() { return m_lines; } ///< the lines read so far
    [[nodiscard]] const ImportJob& job() const { return m_job; }

private:
    friend class MemberWriter;
    friend class ClusterFinder;

    struct MemberInfo
    {
        std::string id;
        std::string name{};
        std::string cluster{};
        /// etcd derives an id from an address, which other members may reuse.
        bool hasSeveralNames = false;
        NodeId sameAs{};
        /// A member of this member's first configuration; may be this member.
        NodeId configuredWith{};
        std::size_t run = 0;
    };

    struct Stream
    {
        std::string name;
        /// The stream itself, unless only a prefix of unknown form separates this stream from its
        /// parent.
        std::uint32_t parent = 0;
        std::string product{};
        std::map<std::string, std::uint32_t, std::less<>> ofProducts{};
        std::uint32_t current = 0; ///< the stream of `ofProducts` that was used last
        std::string_view program{}; ///< the program of the stream's newest line that is not foreign
        std::uint64_t highestTerm = 0;
    };

    struct UnparsedLine
    {
        LineLocation location;
        std::string_view text;
    };

    /// The state of reading one input.
    struct ReadState
    {
        std::uint32_t input = 0;
        std::map<std::pair<std::uint32_t, std::string_view>, std::uint32_t> streams{};
        bool follows = false; ///< true if the previous line was parsed
        /// True if, in addition, a member has written a line since the last unparsed line.
        bool followsMember = false;
        std::string buffer{};
    };

    std::uint32_t streamOf(ReadState&, std::string_view source,
                           std::optional<std::uint32_t> parent);
    void readLine(const TextLine&, LineStartFinder, const Reader&, ReadState&);
    bool readFatalLine(const TextLine&, MemberLine&);
    bool readExitLine(const TextLine&, MemberLine&);
    void checkTruncation(const TextLine&, MemberLine&);
    void findMembers();
    void nameMembers();
    [[nodiscard]] NodeId resolved(NodeId) const;
    MemberInfo& memberInfo(NodeId id) { return m_members[id.value - 1]; }

    const ImportJob& m_job;
    std::vector<std::uint32_t> m_inputs;
    std::vector<std::string> m_fileNodes; ///< by input
    std::deque<MemberLine> m_lines;
    std::deque<RaftLineMeaning> m_sentences;
    std::deque<std::string> m_texts;
    std::vector<UnparsedLine> m_unread;
    std::vector<std::string> m_remarks;
    std::uint32_t m_block = 0;
    std::deque<Stream> m_streams;
    std::vector<MemberInfo> m_members; ///< by NodeId, from 1
    std::vector<std::pair<NodeId, NodeId>> m_links; ///< pairs of members of the same configuration
    std::map<std::string, NodeId, std::less<>> m_ids;
};

/// Adds descriptions of Raft's messages to the card, in the same words as Lightcone's own Raft.
void describeRaftMessages(node::Card&);

} // namespace lightcone::real::logs
