#include "engine/web/play/live_stage.h"

#include "engine/render/drawing/blend.h"
#include "engine/render/drawing/gauges.h"
#include "engine/render/drawing/svg.h"
#include "engine/render/stage.h"
#include "engine/web/play/picture_text.h"

#include <algorithm>
#include <fmt/format.h>

namespace lightcone::web {

namespace {

using render::Rect;
using std::chrono::milliseconds;
using Picture = LiveStage::Picture;

constexpr std::array allPictures{Picture::Nodes, Picture::Board, Picture::Timeline,
                                 Picture::Gauges};
constexpr std::array namesOfPictures{"Nodes", "Data", "Messages", "Metrics"};

constexpr Duration fallTime = milliseconds(700);
constexpr Duration glideTime = milliseconds(250);
constexpr Duration betweenSlowPictures = milliseconds(120);
/// A busy timeline costs ten times as much as the nodes.
constexpr Duration betweenFreeTimelines = milliseconds(400);
constexpr Duration betweenReducedFrames = milliseconds(1000);
constexpr double tabsHeight = 36; ///< play.css has the same
constexpr double touchSlack = 9;

bool isSameRect(const Rect& a, const Rect& b)
{
    return a.x == b.x && a.y == b.y && a.width == b.width && a.height == b.height;
}

} // namespace

/// Returns whether the trace or the staging is another one.
bool LiveStage::syncWithSession(const PageSession& session, const ViewOptions& choices)
{
    const bool isNewTrace = m_trace != session.branch().trace;
    if (isNewTrace) {
        m_trace = session.branch().trace;
        m_index.emplace(m_trace);
        m_director.emplace(
            m_trace, [this](const std::string& text) { return m_translations.translate(text); });
        m_recent.clear();
    }
    const auto event = session.cursor().event;
    m_index->grow(event);
    m_director->setFinished(session.machine().hasEnded() || !session.machine().isNarrating());
    auto staging = choices.showsEverything ? nullptr : m_director->stagingAt(event);
    if (!isNewTrace && staging == m_vocabulary.staging) {
        return false;
    }
    m_vocabulary = m_translations.pictures.withStaging(std::move(staging));
    return true;
}

/// A large stage shows all that the lesson asks for. A small one shows two pictures, or one.
std::array<Rect, 4> LiveStage::layOutPictures(const trace::RunInfo& about,
                                              const ViewOptions& choices)
{
    const auto& staged = render::stagingOf(m_vocabulary);
    const std::array isStaged{staged.nodesPicture,
                              staged.boardPicture && !render::boardsOf(about).empty(),
                              staged.timelinePicture};
    m_tabs.clear();
    std::ranges::copy_if(std::span(allPictures).first(3), std::back_inserter(m_tabs),
                         [&](Picture each) { return isStaged.at(static_cast<std::size_t>(each)); });
    auto requested = m_tabs;
    const bool isNarrow = choices.width < 600;
    if (m_tabs.size() < 2 || (!isNarrow && choices.height >= 480)) {
        m_tabs.clear();
    } else if (choices.tab && std::ranges::count(m_tabs, *choices.tab) > 0) {
        requested = {*choices.tab};
    } else {
        requested.resize(2);
    }
    const auto has = [&](Picture each) { return std::ranges::count(requested, each) > 0; };
    const bool sharesHeight = has(Picture::Timeline) && requested.size() > 1;
    const double band = render::gaugeBandHeight(staged);
    const double needed = band + (sharesHeight || (isNarrow && requested.size() > 1) ? 420 : 300);
    const double room = choices.height - (m_tabs.empty() ? 0 : tabsHeight);

    // A narrow timeline drops the earlier messages, of which a lesson's text may speak.
    const bool tellsByTimeline = staged.hasSinglePicture() && staged.timelinePicture;
    m_scale =
        std::clamp(std::min(room / needed, tellsByTimeline ? choices.width / 560 : 1), 0.5, 1.0);
    const double width = std::floor(choices.width / m_scale);
    const double height = std::max(std::floor(room / m_scale) - band, 0.0);
    const double upper = sharesHeight ? std::round(height * 0.55)
        : has(Picture::Timeline)      ? 0
                                      : height;

    render::Staging shownNow;
    shownNow.nodesPicture = has(Picture::Nodes);
    shownNow.boardPicture = has(Picture::Board);
    shownNow.timelinePicture = has(Picture::Timeline);
    const auto places = render::layOutPictures(about, width, upper, &shownNow);
    return {places.nodes, places.board, Rect{0, upper, width, height - upper},
            Rect{0, height, width, band}};
}

SceneState LiveStage::sceneStateOf(const PageSession& session, const ViewOptions& choices,
                                   Duration passed)
{
    const auto& machine = session.machine();
    const auto cursor = session.cursor();
    const auto replay = machine.replay();
    const auto moving = replay ? replay->now : cursor.instant;
    m_wall += passed;
    if (!session.moves()
        || (!session.isPlaying() && !machine.isInTransition() && !machine.isRepeating())) {
        m_recent.clear();
    }
    std::erase_if(m_recent, [&](const auto& each) {
        return m_wall - each.first > fallTime || each.second > moving;
    });
    m_recent.emplace_back(m_wall, moving);
    const auto& focus = machine.focus();
    return {.event = cursor.event,
            .now = cursor.instant,
            .lostMessageDuration = moving - m_recent.front().second,
            .highlight = machine.isOnLessonPath()
                ? render::Highlight{focus.nodes, focus.links, focus.messages}
                : render::Highlight{},
            .covered = machine.coveredFields(),
            .selected = choices.selected,
            .replay = replay};
}

void LiveStage::redraw(Picture which, const Scene& scene, const ViewOptions& choices, bool glides)
{
    auto& each = pictureState(which);
    if (which == Picture::Nodes) {
        each.drawing = scene.nodes(each.rect);
        m_cards = scene.cards(each.rect);
    } else if (which == Picture::Board) {
        auto board = scene.board(each.rect, choices.board, &m_algorithm);
        if (glides && !m_boardBefore && render::needsAnimation(each.drawing, board.drawing)) {
            m_boardBefore = std::move(each.drawing);
            m_glided = {};
        }
        each.drawing = std::move(board.drawing);
        each.ages = board.showsAges;
    } else if (which == Picture::Timeline) {
        each.drawing = scene.timeline(each.rect);
        each.ages = false;
    } else {
        each.drawing = scene.gauges(each.rect);
    }
}

/// The drawing with what lies above it for a moment.
render::Drawing LiveStage::painted(Picture which, const ViewOptions& choices) const
{
    const auto& own = pictureState(which).drawing;
    if (which == Picture::Board && m_boardBefore) {
        return render::blend(*m_boardBefore, own,
                             std::chrono::duration<double>(m_glided) / glideTime);
    }
    auto drawing = own;
    if (which == Picture::Nodes && choices.drag) {
        drawing.add(render::LineItem{toPicturePoint(which, choices.drag->front()),
                                     toPicturePoint(which, choices.drag->back()),
                                     {render::ColorRole::Bad, 4, render::Dash::Dashed}});
    }
    return drawing;
}

std::string LiveStage::draw(const PageSession& session, const ViewOptions& choices, Duration passed,
                            bool isUrgent)
{
    const bool isNew = syncWithSession(session, choices);
    const auto moment = sceneStateOf(session, choices, passed);
    const auto state = session.state();
    const auto places = layOutPictures(m_trace->about(), choices);
    const render::SvgMeasure measure;
    const Scene scene(m_trace, moment, *state, *m_index, measure, m_vocabulary,
                      m_vocabulary.staging ? m_director->gaugesAt(*state, moment.now)
                                           : std::vector<render::Gauge>(),
                      session.states());
    const bool stands = !session.isPlaying() && !session.machine().isInTransition()
        && !session.machine().isRepeating();
    m_algorithm.isPlaying = session.isPlaying();
    m_algorithm.last = session.end().event;
    m_glided += passed;
    const bool wasGliding = m_boardBefore.has_value();
    std::string changed;
    for (std::size_t i = 0; i < allPictures.size(); ++i) {
        const auto which = allPictures.at(i);
        auto& each = pictureState(which);
        const auto place =
            places.at(i).height > 0 && places.at(i).width > 0 ? places.at(i) : Rect{};
        const bool isMoved = !isSameRect(std::exchange(each.rect, place), place) || isNew;
        const bool isBoard = which == Picture::Board;
        if (isBoard && (isMoved || m_glided >= glideTime)) {
            m_boardBefore.reset();
        }
        const auto rest = !session.moves() ? betweenReducedFrames
            : which == Picture::Nodes      ? Duration{}
            : which == Picture::Timeline && session.isPlaying()
            ? betweenFreeTimelines
            : betweenSlowPictures * (session.isPlaying() ? 2 : 1);
        each.age += passed;
        each.isStale = each.isStale || each.event != moment.event
            || (each.ages && (each.now != moment.now || moment.replay));
        const bool isDue = isMoved || isUrgent || (each.isStale && (stands || each.age >= rest));
        if (isDue) {
            if (place.height > 0) {
                redraw(which, scene, choices, session.moves() && !isMoved && !session.isPlaying());
            }
            each.event = moment.event;
            each.now = moment.now;
            each.age = {};
            each.isStale = !stands;
        } else if (!isBoard || !wasGliding) {
            continue;
        }
        // A description that changes in each frame is of no use, so it waits until the run stands.
        const auto name = m_translations.pageTexts(namesOfPictures.at(i));
        auto json = fmt::format(
            R"({{"number":{},"place":[{},{},{},{}],"scale":{},"label":{},"shapes":{}}})", i,
            place.x, place.y, place.width, place.height, m_scale,
            jsonText(stands && place.height > 0 ? name + ": "
                             + descriptionOf(each.drawing, which == Picture::Timeline, *m_trace,
                                             *state, m_vocabulary)
                                                : name),
            place.height > 0 ? shapesAsJson(painted(which, choices)) : "[]");
        if (json != each.json) {
            changed += (changed.empty() ? "" : ",") + json;
            each.json = std::move(json);
        }
    }
    return "[" + changed + "]";
}

bool LiveStage::isAnimating() const
{
    return m_boardBefore || std::ranges::any_of(m_pictures, &PictureState::isStale);
}

render::Point LiveStage::toPicturePoint(Picture which, render::Point point) const
{
    const auto& place = pictureState(which).rect;
    return {point.x / m_scale - place.x, point.y / m_scale - place.y};
}

render::HitTarget LiveStage::subjectAt(render::Point point) const
{
    for (const auto which : allPictures) {
        const auto& each = pictureState(which);
        const auto inside = toPicturePoint(which, point);
        if (each.rect.height <= 0
            || !Rect{0, 0, each.rect.width, each.rect.height}.contains(inside)) {
            continue;
        }
        // A finger that is on a card means the card, also where a message passes.
        for (const auto& [node, card] : m_cards.nodes) {
            if (which == Picture::Nodes && card.contains(inside)) {
                return {.kind = render::HitTarget::Kind::Node, .node = node};
            }
        }
        return each.drawing.hitTest(inside, touchSlack);
    }
    return {};
}

EventId LiveStage::tapRule(render::Point point)
{
    const auto control = m_algorithm.controlAt(toPicturePoint(Picture::Board, point));
    if (!control || pictureState(Picture::Board).rect.height <= 0) {
        return {};
    }
    m_algorithm.activate(*control);
    return control->event;
}

std::optional<Rect> LiveStage::cardOf(NodeId node) const
{
    const auto* card =
        node && pictureState(Picture::Nodes).rect.height > 0 ? m_cards.find(node) : nullptr;
    if (card == nullptr) {
        return std::nullopt;
    }
    return Rect{card->x * m_scale, card->y * m_scale, card->width * m_scale,
                card->height * m_scale};
}

std::optional<render::PartitionSides> LiveStage::splitAlong(render::Point from,
                                                            render::Point to) const
{
    return pictureState(Picture::Nodes).rect.height > 0 ? render::splitAlong(
               m_cards, toPicturePoint(Picture::Nodes, from), toPicturePoint(Picture::Nodes, to))
                                                        : std::nullopt;
}

} // namespace lightcone::web
