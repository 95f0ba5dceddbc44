#include "engine/real/systems/postgres/decoder.h"

#include "engine/real/systems/postgres/statements.h"
#include "engine/real/systems/postgres/wal_reader.h"

#include <algorithm>
#include <array>
#include <utility>

namespace lightcone::real::systems::postgres {

namespace {

/// Only this many bytes of a packet are decoded. A server sends at most 128 KiB of WAL at once.
constexpr std::size_t maxKeptOfPacket = std::size_t{256} << 10;

/// Reads a big-endian number of `size` bytes at `place`. Uses fewer bytes if the input ends early.
std::uint64_t bigEndianAt(BytesView bytes, std::size_t place, std::size_t size = 8)
{
    std::uint64_t number = 0;
    for (const char c : bytes.substr(std::min(place, bytes.size()), size)) {
        number = number << 8U | static_cast<unsigned char>(c);
    }
    return number;
}

/// Returns a field of an ErrorResponse, or "?" if the field is missing or is not a single word.
std::string errorField(BytesView body, char name)
{
    while (!body.empty() && body.front() != name) {
        body.remove_prefix(std::min(body.find('\0'), body.size() - 1) + 1);
    }
    const auto text = body.empty() ? body : body.substr(1, body.find('\0') - 1);
    return std::string(isAccountName(text) ? text : "?");
}

class WireDecoder final : public Decoder
{
public:
    void read(StreamDirection direction, BytesView bytes, std::vector<Frame>& frames) override
    {
        auto& side = m_sides.at(static_cast<std::size_t>(direction));
        std::size_t begin = 0;
        for (std::size_t end = 0; end < bytes.size() && !m_isOpaque;) {
            end += take(direction, side, bytes.substr(end));
            if (auto message = side.isComplete ? conclude(direction, side) : std::nullopt) {
                frames.push_back({Bytes(bytes.substr(begin, end - begin)),
                                  node::makePayloadOf<Message>(std::move(*message))});
                begin = end;
            }
        }
        if (begin < bytes.size()) {
            frames.push_back({Bytes(bytes.substr(begin)), nullptr, !m_isOpaque});
        }
    }

private:
    struct Side
    {
        Bytes header{};
        Bytes body{};
        std::uint64_t left = 0; ///< the bytes of the body that are still to come
        bool isComplete = false;
    };

    /// Consumes bytes of the current packet, and returns how many it has consumed.
    std::size_t take(StreamDirection direction, Side& side, BytesView bytes)
    {
        if (direction == StreamDirection::ToDialler && std::exchange(m_asksEncryption, false)) {
            m_isOpaque = bytes.front() != 'N';
            return 1;
        }
        // A client's packets have no type byte until it has sent its start-up message.
        const std::size_t headerSize =
            direction == StreamDirection::FromDialler && !m_hasStarted ? 4 : 5;
        if (side.header.size() < headerSize) {
            const auto piece = bytes.substr(0, headerSize - side.header.size());
            side.header += piece;
            if (side.header.size() == headerSize) {
                const auto length = bigEndianAt(side.header, headerSize - 4);
                m_isOpaque = length < 4 || length > (1U << 30U);
                side.left = length - 4;
                side.isComplete = side.left == 0;
            }
            return piece.size();
        }
        const auto piece = bytes.substr(0, side.left);
        if (direction == StreamDirection::ToDialler && std::holds_alternative<AskSnapshot>(m_asked)
            && side.header.front() == 'd') {
            m_snapshotBytes += piece.size();
        } else if (side.header.front() != 'p') { // a password packet is never buffered
            side.body += piece.substr(0, maxKeptOfPacket - side.body.size());
        }
        side.left -= piece.size();
        side.isComplete = side.left == 0;
        return piece.size();
    }

    std::optional<Message> conclude(StreamDirection direction, Side& side)
    {
        const char type = side.header.front();
        auto message = direction == StreamDirection::ToDialler ? ofServer(type, side.body)
            : m_hasStarted                                     ? ofClient(type, side.body)
                                                               : ofStartUp(side.body);
        side.header.clear();
        side.body.clear();
        side.isComplete = false;
        return message;
    }

    std::optional<Message> ofStartUp(BytesView body)
    {
        constexpr std::uint64_t askTls = 80877103;
        constexpr std::uint64_t askGss = 80877104;
        constexpr std::uint64_t cancel = 80877102;
        const auto code = bigEndianAt(body, 0, 4);
        m_asksEncryption = code == askTls || code == askGss;
        m_hasStarted = code >> 16U == 3;
        m_isOpaque = !m_asksEncryption && !m_hasStarted && code != cancel;
        return m_hasStarted ? std::optional<Message>(Login{}) : std::nullopt;
    }

    std::optional<Message> ofClient(char type, BytesView body)
    {
        if (type == 'Q') {
            m_snapshotBytes = 0;
            return m_asked = messageOfSql(body.substr(0, body.find('\0')));
        }
        if (type != 'd' || !body.starts_with('r')) {
            return std::nullopt;
        }
        const auto flushed = bigEndianAt(body, 9);
        const auto before = std::exchange(m_flushed, flushed);
        return Ack{bigEndianAt(body, 1), flushed, bigEndianAt(body, 17),
                   flushed > before && before < m_lastCommit};
    }

    std::optional<Message> ofServer(char type, BytesView body)
    {
        constexpr std::size_t walHeaderSize = 25;
        constexpr std::size_t maxListed = 64;
        const bool streams = type == 'd' && std::holds_alternative<AskStream>(m_asked);
        if (streams && body.starts_with('w') && body.size() >= walHeaderSize) {
            auto ship = m_wal.read(bigEndianAt(body, 1), body.substr(walHeaderSize));
            m_lastCommit = ship.commits > 0 ? ship.offset : m_lastCommit;
            return ship;
        }
        if (streams && body.starts_with('k')) {
            return Keepalive{bigEndianAt(body, 1)};
        }
        // A FATAL or PANIC error is reported at once, because no ReadyForQuery will follow it.
        if (type == 'E' && errorField(body, 'V') != "ERROR") {
            return Refused{errorField(body, 'C')};
        }
        if (type == 'E') {
            m_error = errorField(body, 'C');
        } else if (type == 'C') {
            m_tag = body.substr(0, body.find('\0'));
        } else if (type == 'D' && body.size() > 6 && m_listed.size() < maxListed
                   && std::holds_alternative<AskPrepared>(m_asked)) {
            m_listed.push_back(transactionNamed(body.substr(6)));
        } else if (type == 'Z') {
            auto message = answer();
            m_asked = Login{};
            m_error.clear();
            m_tag.clear();
            m_listed.clear();
            return message;
        }
        return std::nullopt;
    }

    [[nodiscard]] Message answer() const
    {
        const bool failed = !m_error.empty();
        if (const auto* work = std::get_if<Work>(&m_asked)) {
            return failed ? Message(WorkFailed{work->transaction, reasonOf(m_error)})
                          : Worked{work->transaction};
        }
        if (const auto* prepare = std::get_if<Prepare>(&m_asked)) {
            // In a failed transaction, PREPARE returns no error but the command tag ROLLBACK.
            return !failed && m_tag == "PREPARE TRANSACTION"
                ? Message(VoteYes{prepare->transaction})
                : VoteNo{prepare->transaction, failed ? reasonOf(m_error) : "rolled back"};
        }
        if (failed && m_error != undefinedObject) {
            return Refused{m_error};
        }
        const auto unless = [failed](Outcome outcome) {
            return failed ? std::nullopt : std::optional(outcome);
        };
        if (const auto* commit = std::get_if<Commit>(&m_asked)) {
            return Confirm{commit->transaction, unless(Outcome::Committed)};
        }
        if (const auto* abort = std::get_if<Abort>(&m_asked)) {
            return Confirm{abort->transaction, unless(Outcome::Aborted)};
        }
        if (failed) {
            return Refused{m_error};
        }
        if (std::holds_alternative<AskPrepared>(m_asked)) {
            return Prepared{m_listed};
        }
        return std::holds_alternative<AskSnapshot>(m_asked) ? Message(Snapshot{m_snapshotBytes})
                                                            : Ready{};
    }

    std::array<Side, 2> m_sides;
    bool m_hasStarted = false;
    bool m_asksEncryption = false;
    bool m_isOpaque = false; ///< true if the connection is encrypted or uses another protocol

    // The pending statement, and the parts of its response that have arrived so far.
    Message m_asked;
    std::string m_error;
    std::string m_tag;
    std::vector<TransactionId> m_listed;
    std::uint64_t m_snapshotBytes = 0;

    WalReader m_wal;
    std::uint64_t m_flushed = 0;
    std::uint64_t m_lastCommit = 0; ///< the end offset of the latest Ship that contains a commit
};

template <class... Kinds, class Variant>
bool isOneOf(const Variant& variant)
{
    return (std::holds_alternative<Kinds>(variant) || ...);
}

/// Returns the transaction that the message or reply belongs to, or 0 if there is none.
template <class Variant>
TransactionId transactionOf(const Variant& variant)
{
    return std::visit(
        [](const auto& each) -> TransactionId {
            if constexpr (requires { each.transaction; }) {
                return each.transaction;
            } else {
                return 0;
            }
        },
        variant);
}

bool followsRequest(const Request& request, const Message& sent)
{
    if (const auto* transfer = std::get_if<Transfer>(&request)) {
        const auto* work = std::get_if<Work>(&sent);
        return work != nullptr
            && (work->changes.contains(transfer->from) || work->changes.contains(transfer->to));
    }
    const auto* ship = std::get_if<Ship>(&sent);
    if (ship == nullptr || ship->entries.empty()) {
        return isOneOf<Follow>(request) && isOneOf<Login>(sent);
    }
    const auto key = std::visit([](const auto& each) { return each.key; }, ship->entries[0]);
    return std::visit(
        [&](const auto& each) {
            if constexpr (requires { each.key; }) {
                return each.key == key && !isOneOf<kv::Get>(request);
            } else {
                return false;
            }
        },
        request);
}

} // namespace

std::unique_ptr<Decoder> wireDecoder()
{
    return std::make_unique<WireDecoder>();
}

bool mayCauseMessage(const node::Payload& received, const node::Payload& sent, bool back)
{
    const auto* before = node::payloadIf<Message>(&received);
    const auto* after = node::payloadIf<Message>(&sent);
    if (after == nullptr) {
        const auto* record = node::payloadIf<Record>(&sent);
        return record != nullptr && before != nullptr
            && transactionOf(*before) == transactionOf(*record);
    }
    if (before == nullptr) {
        const auto* request = node::payloadIf<Request>(&received);
        return request != nullptr && followsRequest(*request, *after);
    }
    if (const auto transaction = transactionOf(*after); transaction != 0) {
        return transactionOf(*before) == transaction
            || (back && isOneOf<Prepared>(*before) && isOneOf<Abort>(*after));
    }
    if (const auto* ship = std::get_if<Ship>(before)) {
        const auto* ack = std::get_if<Ack>(after);
        return back && ack != nullptr && ack->news && ship->offset <= ack->flushed;
    }
    return back && isOneOf<Ready, Refused, Snapshot, Prepared>(*after)
        && isOneOf<Login, Query, AskSnapshot, AskStream, AskPrepared>(*before);
}

} // namespace lightcone::real::systems::postgres
