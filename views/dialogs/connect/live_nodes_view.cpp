#include "views/dialogs/connect/live_nodes_view.h"

#include "engine/trace/capabilities.h"
#include "engine/trace/silence.h"
#include "views/common/run/event_formatter.h"
#include "views/common/run/event_provenance.h"
#include "views/common/run/system_formatter.h"
#include "views/common/theme/text.h"
#include "views/dialogs/connect/program_log.h"

#include <QHeaderView>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace lightcone::dialogs::connect {

using common::theme::Space;

LiveNodesView::LiveNodesView(const common::theme::Theme& theme, common::run::RunView& run,
                             QWidget* parent)
    : QWidget(parent)
    , m_run(run)
    , m_model(theme)
    , m_list(new QTreeView(this))
    , m_none(new QLabel(tr("No real nodes are connected. Use the File menu to connect to a cluster "
                           "or to start one."),
                        this))
    , m_notes(new QLabel(this))
    , m_log(new ProgramLog(theme, run, this))
{
    auto* halves = new QSplitter(this);
    auto* left = new QWidget(halves);
    halves->addWidget(m_log);
    halves->setChildrenCollapsible(false);
    halves->setSizes({2'000, 3'000});
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(halves);
    auto* column = new QVBoxLayout(left);
    column->setContentsMargins(0, 0, 0, 0);
    for (auto* label : {m_none, m_notes}) {
        label->setWordWrap(true);
        label->setTextFormat(Qt::PlainText);
        label->setProperty("kind", "muted");
        label->setAlignment(Qt::AlignTop | Qt::AlignLeft);
        label->setMargin(Space::medium);
    }
    m_notes->setObjectName(QStringLiteral("notes"));
    m_notes->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_notes->setMinimumSize(1, 1);
    m_list->setModel(&m_model);
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->setSelectionMode(QAbstractItemView::NoSelection);
    m_list->setAccessibleName(tr("Nodes"));
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_list->header()->setStretchLastSection(true);
    column->addWidget(m_none);
    column->addWidget(m_list, 1);
    column->addWidget(m_notes);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& index) {
                const auto& nodes = m_run.snapshot().nodes;
                const auto row = static_cast<std::size_t>(index.row());
                if (m_list->hasFocus() && row < nodes.size() && nodes[row].id) {
                    m_run.cursor().setNode(nodes[row].id);
                }
            });
    connect(&run, &common::run::RunView::stateChanged, this, &LiveNodesView::refresh);
    connect(&run, &common::run::RunView::changed, this, &LiveNodesView::refresh);
    connect(&run, &common::run::RunView::opened, this, &LiveNodesView::refresh);
    connect(&run.cursor(), &common::theme::Cursor::changed, this,
            [this, shown = NodeId()]() mutable {
                if (std::exchange(shown, m_run.cursor().node()) != m_run.cursor().node()) {
                    refresh();
                }
            });
    refresh();
}

void LiveNodesView::refresh()
{
    static const std::vector<session::LiveNode> nobody;
    std::map<NodeId, Duration> ages;
    for (std::size_t i = 0; m_run.state() && i < m_run.state()->nodes.size(); ++i) {
        const auto& node = m_run.state()->nodes[i];
        if (const auto age = common::run::SystemFormatter::polledStateAge(node)) {
            ages[node.id] = *age;
        }
    }
    m_model.setNodes(m_run.isOpen() ? m_run.snapshot().nodes : nobody, std::move(ages));
    const auto text = notes().join(u'\n');
    m_notes->setText(text);
    m_notes->setHidden(text.isEmpty());
    const bool areLogs = m_run.trace() && trace::capabilitiesOf(m_run.trace()->about()).readsLines;
    m_list->setColumnHidden(NodeModel::Address, areLogs);
    m_list->setColumnHidden(NodeModel::Offset, areLogs || !text.isEmpty());
    m_list->setColumnHidden(NodeModel::Age, areLogs || text.isEmpty());
    m_log->setVisible(m_run.snapshot().output != nullptr);
    m_none->setVisible(m_model.rowCount() == 0);
    m_list->setVisible(m_model.rowCount() != 0);
}

/// Returns the notes on the run. Only a real system and followed logs have notes.
QStringList LiveNodesView::notes() const
{
    const auto& trace = m_run.trace();
    if (!trace || !m_run.showsRealNodes()) {
        return {};
    }
    const auto& about = trace->about();
    if (trace::capabilitiesOf(about).proxiesLinks) {
        QStringList lines{common::run::SystemFormatter::cutDescription(about)};
        // The warnings report the traffic that could not be decoded.
        for (const auto& remark : m_run.snapshot().warnings) {
            lines << common::run::EventFormatter::protocolText(about, remark.text);
        }
        if (lines.size() == 1) {
            lines << tr("All traffic on the links was decoded.");
        }
        const auto& nodes = m_run.snapshot().nodes;
        const auto hasCommand = [](const auto& node) { return !node.connectCommand.empty(); };
        auto shown = std::ranges::find(nodes, m_run.cursor().node(), &session::LiveNode::id);
        shown = shown != nodes.end() && hasCommand(*shown)
            ? shown
            : std::ranges::find_if(nodes, hasCommand);
        if (shown != nodes.end()) {
            lines << tr("Connect to %1 with: %2").arg(q(shown->name), q(shown->connectCommand));
        }
        return lines;
    }
    const bool areLogs = trace::capabilitiesOf(about).readsLines;
    if (!areLogs && trace::capabilitiesOf(about).seesRequests) {
        return {};
    }
    constexpr qsizetype maxReasons = 3; // further reasons are in the rows' tooltips
    QStringList lines;
    for (const auto& node : m_run.snapshot().nodes) {
        if (node.why == trace::noAddressReason && lines.size() < maxReasons) {
            lines << tr("%1 is not polled. To poll it, connect again with %2 among the addresses.")
                         .arg(q(node.name), q(node.address));
        } else if (!node.why.empty() && lines.size() < maxReasons) {
            lines << tr("%1: %2").arg(q(node.id ? node.name : node.address),
                                      common::run::EventFormatter::protocolText(about, node.why));
        }
    }
    return areLogs ? lines : lines << common::run::EventProvenance::readOnlyReason(trace);
}

} // namespace lightcone::dialogs::connect
