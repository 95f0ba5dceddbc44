#include "views/dialogs/connect/health_dialog.h"

#include "engine/modules/modules.h"
#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QLocale>
#include <QTimer>
#include <QVBoxLayout>

namespace lightcone::dialogs::connect {

HealthDialog::HealthDialog(const common::theme::Theme& theme,
                           const real::cluster::ConnectPlan& plan, const QString& notice,
                           QWidget* parent)
    : QDialog(parent)
    , m_theme(theme)
    , m_monitor(modules::loaded<real::cluster::Module>().monitorCluster(plan))
    , m_verdict(new QLabel(tr("Querying the nodes…"), this))
    , m_members(new QTreeWidget(this))
    , m_problems(new QLabel(this))
    , m_request(new QLineEdit(this))
    , m_send(new QPushButton(tr("Send"), this))
    , m_response(new QLabel(this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Cluster health"));
    auto* note = new QLabel(notice, this);
    note->setProperty("kind", "muted");
    note->setHidden(notice.isEmpty());
    for (auto* label : {note, m_verdict, m_problems, m_response}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_verdict->setObjectName("verdict");
    m_problems->setObjectName("problems");
    m_response->setObjectName("answer");
    m_members->setHeaderLabels({tr("Node"), tr("Role"), tr("Term"), tr("Committed"), tr("Lag"),
                                tr("Data"), tr("Free"), tr("Uptime"), tr("Version")});
    m_members->setAccessibleName(tr("Members"));
    m_members->setRootIsDecorated(false);
    m_members->setSelectionMode(QAbstractItemView::NoSelection);
    m_members->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_request->setPlaceholderText(tr("A request, such as: get x"));
    m_request->setAccessibleName(tr("Request"));
    m_send->setDefault(true);
    connect(m_send, &QPushButton::clicked, this, [this] {
        m_monitor->request(m_request->text().toStdString());
        refresh();
    });
    auto* row = new QHBoxLayout;
    row->addWidget(m_request, 1);
    row->addWidget(m_send);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(common::theme::Space::medium);
    column->addWidget(note);
    column->addWidget(m_verdict);
    column->addWidget(m_members, 1);
    column->addWidget(m_problems);
    column->addLayout(row);
    column->addWidget(m_response);
    resize(820, 400);
    m_request->setFocus();
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &HealthDialog::refresh);
    timer->start(200);
}

void HealthDialog::refresh()
{
    const auto report = m_monitor->report();
    m_send->setEnabled(!report.isRequestPending);
    constexpr int longestAnswer = 500;
    const auto answer = q(report.answer);
    m_response->setText(report.isRequestPending             ? tr("Waiting for the response…")
                            : answer.size() > longestAnswer ? answer.left(longestAnswer) + u'…'
                                                            : answer);
    if (!report.health) {
        return;
    }
    const auto& health = *report.health;
    const bool good = health.problems.empty();
    auto verdict = (!good ? tr("Cluster %1 needs attention.")
                        : health.unchecked.empty()
                        ? tr("Cluster %1 is healthy.")
                        : tr("Cluster %1 is healthy, but some checks were skipped."))
                       .arg(q(health.cluster));
    if (const auto* leader = health.member(health.leader)) {
        verdict += u' '
            + tr("%1 has been the leader for %2.")
                  .arg(q(leader->name),
                       q(modules::loaded<real::cluster::Module>().ageText(
                           leader->status.roleSeconds)));
    }
    m_verdict->setText(verdict);
    const auto style =
        QStringLiteral("color: %1; font-size: %2px")
            .arg(m_theme.colorOf(good ? render::ColorRole::Good : render::ColorRole::Bad).name())
            .arg(common::theme::FontSize::title);
    if (m_verdict->styleSheet() != style) {
        m_verdict->setStyleSheet(style);
    }
    const auto translated = [&](const std::string& text) {
        return common::run::ProtocolTranslations::text(health.protocol, text);
    };
    QStringList problems;
    for (const auto& problem : health.problems) {
        problems << translated(problem);
    }
    for (const auto& warning : health.warnings) {
        problems << tr("Warning: %1").arg(translated(warning));
    }
    for (const auto& each : health.symptoms) {
        if (each.level == trace::Symptom::Level::Unwatched) {
            problems << tr("Not monitored: %1").arg(translated(each.text));
        }
    }
    for (const auto& check : health.unchecked) {
        problems << tr("Not checked: %1").arg(translated(check));
    }
    m_problems->setText(problems.join(u'\n'));
    m_problems->setHidden(problems.isEmpty());
    showMembers(health);
}

void HealthDialog::showMembers(const real::cluster::ClusterHealth& health)
{
    const auto count = [](qint64 n) { return n < 0 ? QString() : QLocale().toString(n); };
    const auto bytes = [](qint64 n) {
        return n < 0 ? QString() : QLocale().formattedDataSize(n, 1, QLocale::DataSizeSIFormat);
    };
    int row = 0;
    for (const auto& member : health.members) {
        auto* item = row < m_members->topLevelItemCount() ? m_members->topLevelItem(row)
                                                          : new QTreeWidgetItem(m_members);
        ++row;
        const auto& status = member.status;
        const bool down = !member.whyDown.empty();
        const QStringList cells{
            q(member.name),
            member.removed ? tr("removed") : down ? tr("unreachable") : q(status.role),
            q(status.term),
            count(status.committed),
            count(member.lag),
            bytes(status.dataBytes),
            bytes(status.freeBytes),
            q(modules::loaded<real::cluster::Module>().ageText(status.upSeconds)),
            q(member.software)};
        const bool bad = (down && member.votes) || !status.alarms.empty();
        for (int column = 0; column < cells.size(); ++column) {
            item->setText(column, cells[column].isEmpty() ? QStringLiteral("-") : cells[column]);
            item->setForeground(
                column, m_theme.colorOf(bad ? render::ColorRole::Bad : render::ColorRole::Text));
        }
    }
    while (m_members->topLevelItemCount() > row) {
        delete m_members->takeTopLevelItem(row);
    }
}

} // namespace lightcone::dialogs::connect
