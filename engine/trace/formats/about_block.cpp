#include "engine/trace/formats/about_block.h"

#include "engine/trace/formats/stored_settings.h"

#include <algorithm>
#include <array>
#include <set>

namespace lightcone::trace::formats {

namespace {

/// Each part has a number and a size, so that a reader can skip unknown parts. Numbers are never
/// reused.
enum class AboutPart : std::uint8_t {
    Shapes = 1,
    Id,
    Title,
    Family,
    Summary,
    Source,
    Role,
    Layout,
    Parameter,
    Request,
    Invariant,
    Mistake,
    Timer,
    State,
    Message,
    RequestShape,
    Reply,
    Write,
    Member,
    Client,
    Parameters,
    Seed,
    Scenario,
    Origin,
    Board,
    Phrase,
    Line,
    Episode,
    Offer,
    Evidence,
    Wait,
    Region,
    RuleGroup,
    Rule,
    Meter,
    Creator,
    Round,
    Stall,
    Release,
    RuleRank, ///< of the preceding Rule, whose mistakes extend to the end of its own part
    RoundCaptions, ///< of the preceding Round
};

/// The card's lists of words. A file identifies a list by its index in this array.
constexpr std::array wordLists{&node::Pictures::messages,   &node::Pictures::roles,
                               &node::Pictures::fields,     &node::Pictures::facts,
                               &node::Pictures::failures,   &node::Pictures::meanings,
                               &node::Pictures::milestones, &node::Pictures::examples};

class AboutWriter
{
public:
    explicit AboutWriter(describe::ShapeTable& shapes)
        : m_shapes(&shapes)
    {
    }

    void text(AboutPart part, BytesView bytes)
    {
        ByteWriter writer(written);
        writer.varint(static_cast<std::uint64_t>(part));
        writer.text(bytes);
    }

    /// Writes a part with several fields, which `fill` provides.
    template <class Fill>
    void record(AboutPart part, Fill fill)
    {
        Bytes fields;
        ByteWriter writer(fields);
        fill(writer);
        text(part, fields);
    }

    void shape(AboutPart part, const describe::ShapePtr& shape)
    {
        if (shape) {
            record(part, [&](ByteWriter& writer) { writer.varint(m_shapes->add(shape)); });
        }
    }

    /// Writes 0 for no value. Otherwise writes the type's number plus one, and then the value's
    /// bytes, which extend to the end of the part.
    void value(ByteWriter& writer, const describe::Value& value)
    {
        writer.varint(value.exists() ? m_shapes->add(value.shape()) + 1 : 0);
        if (value.exists()) {
            Bytes bytes;
            describe::encode(value, bytes);
            writer.raw(bytes);
        }
    }

    Bytes written;

private:
    describe::ShapeTable* m_shapes;
};

void writeCard(AboutWriter& out, const node::Card& card)
{
    out.text(AboutPart::Id, card.id);
    out.text(AboutPart::Title, card.title);
    out.text(AboutPart::Family, card.family);
    out.text(AboutPart::Summary, card.summary);
    for (const auto& source : card.sources) {
        out.text(AboutPart::Source, source);
    }
    const auto texts = [](std::initializer_list<BytesView> all) {
        return [all](ByteWriter& writer) {
            for (const auto each : all) {
                writer.text(each);
            }
        };
    };
    for (const auto& role : card.roles) {
        out.record(AboutPart::Role, texts({role.name, role.text}));
    }
    out.record(AboutPart::Layout,
               [&](ByteWriter& writer) { writer.byte(static_cast<std::uint8_t>(card.layout)); });
    for (const auto& parameter : card.parameters) {
        out.record(AboutPart::Parameter, [&](ByteWriter& writer) {
            writer.text(parameter.name);
            writer.text(parameter.text);
            out.value(writer, parameter.byDefault);
        });
    }
    for (const auto& request : card.requests) {
        out.record(AboutPart::Request, [&](ByteWriter& writer) {
            writer.text(request.name);
            writer.text(request.text);
            writer.text(request.sample);
            writer.byte(request.readOnly ? 1 : 0);
            out.value(writer, request.byDefault);
        });
    }
    for (const auto& invariant : card.invariants) {
        out.record(AboutPart::Invariant, texts({invariant.name, invariant.text, invariant.source}));
    }
    for (const auto& mistake : card.mistakes) {
        out.record(AboutPart::Mistake, texts({mistake.name, mistake.text, mistake.caughtBy}));
    }
    for (const auto& timer : card.timers) {
        out.text(AboutPart::Timer, timer);
    }
    out.shape(AboutPart::State, card.state);
    out.shape(AboutPart::Message, card.message);
    out.shape(AboutPart::RequestShape, card.request);
    out.shape(AboutPart::Reply, card.reply);
    out.shape(AboutPart::Write, card.write);
}

/// Writes each group of rules followed by its rules. A reader assigns a rule to the preceding
/// group.
void writeAlgorithm(AboutWriter& out, const node::Pictures& pictures)
{
    for (const auto& group : pictures.algorithm) {
        out.record(AboutPart::RuleGroup, [&](ByteWriter& writer) {
            writer.text(group.title);
            writer.text(group.when);
            writer.byte(group.isFolded ? 1 : 0);
        });
        for (const auto& rule : group.rules) {
            out.record(AboutPart::Rule, [&](ByteWriter& writer) {
                for (const auto* text : {&rule.name, &rule.text, &rule.purpose, &rule.source,
                                         &rule.told, &rule.when}) {
                    writer.text(*text);
                }
                for (const auto& mistake : rule.mistakes) {
                    writer.text(mistake);
                }
            });
            if (rule.rank != node::Rank::Notable) {
                out.record(AboutPart::RuleRank, [&](ByteWriter& writer) {
                    writer.byte(static_cast<std::uint8_t>(rule.rank));
                    writer.byte(static_cast<std::uint8_t>(rule.decision));
                });
            }
        }
    }
}

void writeRounds(AboutWriter& out, const node::Pictures& pictures)
{
    for (const auto& round : pictures.rounds) {
        out.record(AboutPart::Round, [&](ByteWriter& writer) {
            for (const auto* text : {&round.name, &round.request, &round.number, &round.title,
                                     &round.tally, &round.entries, &round.when}) {
                writer.text(*text);
            }
            writer.byte(round.isCumulative ? 1 : 0);
            writer.byte(round.endsWithRole ? 1 : 0);
        });
        if (!round.needs.empty() || !round.won.empty()) {
            out.record(AboutPart::RoundCaptions, [&](ByteWriter& writer) {
                writer.text(round.needs);
                writer.text(round.won);
            });
        }
    }
}

void writePictures(AboutWriter& out, const node::Pictures& pictures)
{
    const auto withFields = [&](AboutPart part, const std::string& name, const auto& card) {
        out.record(part, [&](ByteWriter& writer) {
            writer.text(name);
            writer.text(card.when);
            for (const auto& field : card.fields) {
                writer.text(field.meaning);
                writer.text(field.path);
            }
        });
    };
    for (const auto& board : pictures.boards) {
        withFields(AboutPart::Board, board.kind, board);
    }
    for (const auto& episode : pictures.episodes) {
        withFields(AboutPart::Episode, episode.name, episode);
    }
    for (const auto& stall : pictures.stalls) {
        withFields(AboutPart::Stall, stall.name, stall);
    }
    for (const auto& offer : pictures.offers) {
        out.record(AboutPart::Offer, [&](ByteWriter& writer) {
            for (const auto* text : {&offer.words, &offer.when, &offer.request, &offer.to}) {
                writer.text(*text);
            }
        });
    }
    for (const auto& row : pictures.evidence) {
        out.record(AboutPart::Evidence, [&](ByteWriter& writer) {
            writer.text(row.invariant);
            writer.text(row.when);
            for (const auto& name : row.events) {
                writer.text(name);
            }
        });
    }
    for (const auto& meter : pictures.meters) {
        out.record(AboutPart::Meter, [&](ByteWriter& writer) {
            for (const auto* text : {&meter.words, &meter.nodes, &meter.kind}) {
                writer.text(*text);
            }
            for (const auto& name : meter.names) {
                writer.text(name);
            }
        });
    }
    writeRounds(out, pictures);
    for (const auto& wait : pictures.waits) {
        out.record(AboutPart::Wait, [&](ByteWriter& writer) {
            writer.text(wait.name);
            writer.text(wait.words);
            writer.byte(wait.isLock ? 1 : 0);
            for (const auto& type : wait.messages) {
                writer.text(type);
            }
        });
    }
    for (std::size_t list = 0; list < wordLists.size(); ++list) {
        for (const auto& words : pictures.*wordLists[list]) {
            out.record(AboutPart::Phrase, [&](ByteWriter& writer) {
                writer.byte(static_cast<std::uint8_t>(list));
                writer.text(words.name);
                writer.text(words.when);
                writer.text(words.words);
                writer.byte(static_cast<std::uint8_t>(words.voice));
            });
        }
    }
    for (const auto& line : pictures.lines) {
        out.record(AboutPart::Line, [&](ByteWriter& writer) {
            writer.text(line.from);
            writer.text(line.to);
            writer.text(line.when);
        });
    }
}

void writeRun(AboutWriter& out, const RunInfo& about)
{
    for (const auto& member : about.members) {
        out.record(AboutPart::Member, [&](ByteWriter& writer) {
            writer.varint(member.id.value);
            writer.text(member.name);
            writer.text(member.role);
            writer.varint(member.tier);
            writer.byte(
                static_cast<std::uint8_t>((member.takesRequests ? 1 : 0) | (member.spare ? 2 : 0)));
        });
    }
    for (const auto& client : about.clients) {
        out.text(AboutPart::Client, client);
    }
    for (const auto& region : about.regions) {
        out.record(AboutPart::Region, [&](ByteWriter& writer) {
            writer.text(region.name);
            writer.varint(region.nodes.size());
            for (const auto node : region.nodes) {
                writer.varint(node.value);
            }
            writer.varint(region.latencies.size());
            for (const auto latency : region.latencies) {
                writer.varint(static_cast<std::uint64_t>(latency.count()));
            }
        });
    }
    out.record(AboutPart::Parameters,
               [&](ByteWriter& writer) { out.value(writer, about.parameters); });
    out.record(AboutPart::Seed, [&](ByteWriter& writer) { writer.fixed64(about.seed); });
    out.text(AboutPart::Scenario, about.scenario);
    out.text(AboutPart::Origin, about.origin);
    if (const auto release = about.savedBy.value_or(std::string(currentRelease));
        !about.scenario.empty() && !release.empty()) {
        out.text(AboutPart::Release, release);
    }
}

/// Returns true if the regions are valid. The limits are the same as for a scenario's `regions`
/// line.
bool hasSoundRegions(const RunInfo& about)
{
    constexpr std::size_t maxStoredRegions = 16;
    std::set<NodeId> unplaced;
    for (const auto& member : about.members) {
        unplaced.insert(member.id);
    }
    for (std::uint32_t number = 1; number <= about.clients.size(); ++number) {
        unplaced.insert(clientId(number));
    }
    const auto isLatency = [](Duration each) {
        return each >= Duration::zero() && each <= std::chrono::hours(24);
    };
    for (const auto& region : about.regions) {
        for (const auto node : region.nodes) {
            if (unplaced.erase(node) == 0) {
                return false;
            }
        }
        if (region.latencies.size() != about.regions.size()
            || !std::ranges::all_of(region.latencies, isLatency)) {
            return false;
        }
    }
    return about.regions.size() <= maxStoredRegions;
}

class AboutReader
{
public:
    DecodedAbout whole;

    /// Reads one part. Returns false if the part is damaged.
    bool take(std::uint64_t part, BytesView bytes)
    {
        ByteReader reader(bytes);
        takeText(part, bytes);
        takeCard(part, reader);
        takePictures(part, reader);
        takeAddition(part, reader);
        takeRun(part, reader);
        return reader.ok() && m_ok;
    }

private:
    void takeText(std::uint64_t part, BytesView bytes)
    {
        auto& card = whole.about.card;
        switch (static_cast<AboutPart>(part)) {
        case AboutPart::Shapes: {
            auto shapes = describe::ShapeTable::decode(bytes);
            m_ok = m_ok && shapes.has_value();
            if (shapes) {
                whole.shapes = std::move(*shapes);
            }
            break;
        }
        case AboutPart::Id:
            card.id = bytes;
            break;
        case AboutPart::Title:
            card.title = bytes;
            break;
        case AboutPart::Family:
            card.family = bytes;
            break;
        case AboutPart::Summary:
            card.summary = bytes;
            break;
        case AboutPart::Source:
            card.sources.emplace_back(bytes);
            break;
        case AboutPart::Timer:
            card.timers.emplace_back(bytes);
            break;
        case AboutPart::Client:
            whole.about.clients.emplace_back(bytes);
            break;
        case AboutPart::Scenario:
            whole.about.scenario = bytes;
            break;
        case AboutPart::Origin:
            whole.about.origin = bytes;
            break;
        case AboutPart::Release:
            whole.about.savedBy = std::string(bytes);
            break;
        case AboutPart::Creator:
            whole.creator = bytes;
            break;
        default:
            break;
        }
    }

    void takeCard(std::uint64_t part, ByteReader& reader)
    {
        auto& card = whole.about.card;
        const auto text = [&] { return std::string(reader.text()); };
        switch (static_cast<AboutPart>(part)) {
        case AboutPart::Role: {
            auto name = text();
            card.roles.push_back({std::move(name), text()});
            break;
        }
        case AboutPart::Layout: {
            const auto layout = reader.byte();
            const auto last = static_cast<std::uint8_t>(node::Layout::Tiers);
            card.layout = layout <= last ? static_cast<node::Layout>(layout) : node::Layout::Ring;
            break;
        }
        case AboutPart::Parameter: {
            node::ParameterCard parameter;
            parameter.name = text();
            parameter.text = text();
            parameter.byDefault = value(reader);
            card.parameters.push_back(std::move(parameter));
            break;
        }
        case AboutPart::Request: {
            node::RequestCard request;
            request.name = text();
            request.text = text();
            request.sample = text();
            request.readOnly = (reader.byte() & 1) != 0;
            request.byDefault = value(reader);
            card.requests.push_back(std::move(request));
            break;
        }
        case AboutPart::Invariant: {
            node::InvariantCard invariant;
            invariant.name = text();
            invariant.text = text();
            invariant.source = text();
            card.invariants.push_back(std::move(invariant));
            break;
        }
        case AboutPart::Mistake: {
            node::MistakeCard mistake;
            mistake.name = text();
            mistake.text = text();
            mistake.caughtBy = text();
            card.mistakes.push_back(std::move(mistake));
            break;
        }
        case AboutPart::State:
            card.state = shape(reader);
            break;
        case AboutPart::Message:
            card.message = shape(reader);
            break;
        case AboutPart::RequestShape:
            card.request = shape(reader);
            break;
        case AboutPart::Reply:
            card.reply = shape(reader);
            break;
        case AboutPart::Write:
            card.write = shape(reader);
            break;
        default:
            break;
        }
    }

    void takePictures(std::uint64_t part, ByteReader& reader)
    {
        auto& pictures = whole.about.card.pictures;
        const auto text = [&] { return std::string(reader.text()); };
        const auto fields = [&] {
            std::vector<node::FieldCard> all;
            while (reader.ok() && !reader.atEnd()) {
                all.push_back({text(), text()});
            }
            return all;
        };
        if (part == static_cast<std::uint64_t>(AboutPart::Board)) {
            pictures.boards.push_back({text(), text(), fields()});
        } else if (part == static_cast<std::uint64_t>(AboutPart::Episode)) {
            pictures.episodes.push_back({text(), text(), fields()});
        } else if (part == static_cast<std::uint64_t>(AboutPart::Stall)) {
            pictures.stalls.push_back({text(), text(), fields()});
        } else if (part == static_cast<std::uint64_t>(AboutPart::Offer)) {
            pictures.offers.push_back({text(), text(), text(), text()});
        } else if (part == static_cast<std::uint64_t>(AboutPart::Evidence)) {
            node::EvidenceCard row{text(), text()};
            while (reader.ok() && !reader.atEnd()) {
                row.events.push_back(text());
            }
            pictures.evidence.push_back(std::move(row));
        } else if (part == static_cast<std::uint64_t>(AboutPart::Meter)) {
            node::MeterCard meter{text(), text(), text()};
            while (reader.ok() && !reader.atEnd()) {
                meter.names.push_back(text());
            }
            pictures.meters.push_back(std::move(meter));
        } else if (part == static_cast<std::uint64_t>(AboutPart::Round)) {
            pictures.rounds.push_back({text(), text(), text(), text(), text(), text(), text(),
                                       reader.byte() != 0, reader.byte() != 0});
        } else if (part == static_cast<std::uint64_t>(AboutPart::Wait)) {
            node::WaitCard wait{text(), text(), {}, reader.byte() != 0};
            while (reader.ok() && !reader.atEnd()) {
                wait.messages.push_back(text());
            }
            pictures.waits.push_back(std::move(wait));
        } else if (part == static_cast<std::uint64_t>(AboutPart::RuleGroup)) {
            pictures.algorithm.push_back({text(), {}, text(), reader.byte() != 0});
        } else if (part == static_cast<std::uint64_t>(AboutPart::Rule)
                   && !pictures.algorithm.empty()) {
            node::RuleCard rule{text(), text(), text(), text(), text(), text()};
            while (reader.ok() && !reader.atEnd()) {
                rule.mistakes.push_back(text());
            }
            pictures.algorithm.back().rules.push_back(std::move(rule));
        } else if (part == static_cast<std::uint64_t>(AboutPart::Phrase)) {
            const auto list = reader.byte();
            node::WordsCard words{text(), text(), text()};
            const auto voice = reader.byte();
            if (voice <= static_cast<std::uint8_t>(node::Voice::Refusal)) {
                words.voice = static_cast<node::Voice>(voice);
            }
            if (list < wordLists.size()) {
                (pictures.*wordLists[list]).push_back(std::move(words));
            }
        } else if (part == static_cast<std::uint64_t>(AboutPart::Line)) {
            pictures.lines.push_back({text(), text(), text()});
        }
    }

    /// Reads a part that completes the preceding rule or round. A rank or a decision of a newer
    /// build leaves the default.
    void takeAddition(std::uint64_t part, ByteReader& reader)
    {
        auto& pictures = whole.about.card.pictures;
        if (part == static_cast<std::uint64_t>(AboutPart::RuleRank) && !pictures.algorithm.empty()
            && !pictures.algorithm.back().rules.empty()) {
            auto& rule = pictures.algorithm.back().rules.back();
            if (const auto rank = static_cast<node::Rank>(reader.byte());
                rank <= node::Rank::Decisive) {
                rule.rank = rank;
            }
            if (const auto decision = static_cast<node::Decision>(reader.byte());
                decision <= node::Decision::Loss) {
                rule.decision = decision;
            }
        } else if (part == static_cast<std::uint64_t>(AboutPart::RoundCaptions)
                   && !pictures.rounds.empty()) {
            pictures.rounds.back().needs = reader.text();
            pictures.rounds.back().won = reader.text();
        }
    }

    void takeRun(std::uint64_t part, ByteReader& reader)
    {
        auto& about = whole.about;
        switch (static_cast<AboutPart>(part)) {
        case AboutPart::Member: {
            node::Member member;
            const auto id = reader.varint();
            member.name = reader.text();
            member.role = reader.text();
            member.tier = static_cast<std::uint32_t>(reader.varint());
            const auto flags = reader.byte();
            member.takesRequests = (flags & 1) != 0;
            member.spare = (flags & 2) != 0;
            member.id = NodeId(static_cast<std::uint32_t>(id));
            if (id == 0 || id >= firstClient) {
                reader.fail();
            }
            about.members.push_back(std::move(member));
            break;
        }
        case AboutPart::Region:
            about.regions.push_back(regionOf(reader));
            break;
        case AboutPart::Parameters:
            about.parameters = value(reader);
            break;
        case AboutPart::Seed:
            about.seed = reader.fixed64();
            break;
        default:
            break;
        }
    }

    static Region regionOf(ByteReader& reader)
    {
        Region region{std::string(reader.text())};
        for (auto left = reader.varint(); left > 0 && reader.ok(); --left) {
            const auto id = reader.varint();
            if (region.nodes.emplace_back(static_cast<std::uint32_t>(id)).value != id) {
                reader.fail();
            }
        }
        for (auto left = reader.varint(); left > 0 && reader.ok(); --left) {
            region.latencies.emplace_back(static_cast<Duration::rep>(reader.varint()));
        }
        return region;
    }

    describe::ShapePtr shape(ByteReader& reader)
    {
        auto found = whole.shapes.at(reader.varint());
        if (!found) {
            reader.fail();
        }
        return found;
    }

    describe::Value value(ByteReader& reader)
    {
        const auto number = reader.varint();
        if (number == 0 || !reader.ok()) {
            return {};
        }
        const auto found = whole.shapes.at(number - 1);
        if (!found) {
            reader.fail();
            return {};
        }
        return describe::decodeValue(found, reader);
    }

    bool m_ok = true;
};

} // namespace

Bytes encodeAbout(const RunInfo& about, describe::ShapeTable& shapes, std::string_view creator)
{
    AboutWriter parts(shapes);
    writeCard(parts, about.card);
    writePictures(parts, about.card.pictures);
    writeAlgorithm(parts, about.card.pictures);
    writeRun(parts, about);
    if (!creator.empty()) {
        parts.text(AboutPart::Creator, creator);
    }
    AboutWriter out(shapes);
    out.text(AboutPart::Shapes, shapes.encode());
    return out.written + parts.written;
}

std::optional<DecodedAbout> decodeAbout(BytesView bytes)
{
    AboutReader about;
    about.whole.about.savedBy.emplace();
    ByteReader reader(bytes);
    while (reader.ok() && !reader.atEnd()) {
        const auto part = reader.varint();
        const auto content = reader.text();
        if (!reader.ok() || !about.take(part, content)) {
            return std::nullopt;
        }
    }
    if (!hasSoundRegions(about.whole.about)) {
        return std::nullopt;
    }
    return std::move(about.whole);
}

} // namespace lightcone::trace::formats
