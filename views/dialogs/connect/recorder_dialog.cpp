#include "views/dialogs/connect/recorder_dialog.h"

#include "engine/session/live_watch.h"
#include "engine/trace/index.h"
#include "views/common/run/error_text.h"
#include "views/common/run/field_error.h"
#include "views/common/theme/text.h"
#include "views/common/theme/theme.h"

#include <QDateTime>
#include <QFormLayout>
#include <QHeaderView>
#include <QMessageBox>
#include <QTimer>

#include <array>

namespace lightcone::dialogs::connect {

using session::FlightRecordingFile;

namespace {

/// Translates the capture's reason. A reason that is the user's query stays as it was typed.
QString captureReasonText(const session::RecorderStatus& status, const std::string& protocol)
{
    const auto& reason = status.captureReason;
    if (reason == status.trigger.query) {
        return q(reason);
    }
    const auto translate = [&](const std::string& text) {
        return common::run::errorMessage(fail(text), protocol);
    };
    // For logs the reason is "check: verdict", and the check's name can have several words.
    const auto whole = translate(reason);
    const auto colon = reason.find(": ");
    return whole != q(reason) || colon == std::string::npos
        ? whole
        : RecorderDialog::tr("%1: %2").arg(translate(reason.substr(0, colon)),
                                           translate(reason.substr(colon + 2)));
}

} // namespace

session::LiveWatch* watchOf(const common::run::RunView& run)
{
    return run.isOpen() ? run.session().liveWatch() : nullptr;
}

QString writtenAt(const FlightRecordingFile& entry)
{
    return QDateTime::fromSecsSinceEpoch(std::chrono::system_clock::to_time_t(entry.written))
        .toString(QStringLiteral("yyyy-MM-dd HH:mm:ss"));
}

RecorderDialog::RecorderDialog(common::run::RunView& run, std::filesystem::path folder,
                               QWidget* parent)
    : QDialog(parent)
    , m_run(run)
    , m_folder(std::move(folder))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Flight recorder"));
    auto* note = new QLabel(
        tr("Real nodes are recorded in %1 while you watch them. Old segments are deleted after 7 "
           "days, or when the total exceeds 1 GiB. Files kept by a trigger are not deleted.")
            .arg(q(m_folder.string())),
        this);
    note->setProperty("kind", "muted");
    for (auto* label : {note, m_status}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }
    m_status->setObjectName("status");
    m_open->setObjectName("open");
    m_files->setHeaderLabels({tr("Until"), tr("Cluster"), tr("Size"), tr("Content")});
    m_files->setAccessibleName(tr("Recordings"));
    m_files->setRootIsDecorated(false);
    m_files->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    auto* row = new QHBoxLayout;
    row->addStretch(1);
    row->addWidget(m_open);
    row->addWidget(m_remove);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(common::theme::Space::medium);
    column->addWidget(m_trigger);
    column->addWidget(m_status);
    column->addWidget(m_files, 1);
    column->addWidget(note);
    column->addLayout(row);
    connect(m_files, &QTreeWidget::itemActivated, this, &RecorderDialog::openChosen);
    connect(m_files, &QTreeWidget::currentItemChanged, this, &RecorderDialog::refresh);
    connect(m_open, &QPushButton::clicked, this, &RecorderDialog::openChosen);
    connect(m_remove, &QPushButton::clicked, this, &RecorderDialog::removeChosen);
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, &RecorderDialog::showFiles);
    timer->start(500);
    resize(680, 480);
    showFiles();
}

QWidget* RecorderDialog::makeTrigger()
{
    const auto* open = watchOf(m_run);
    const auto trigger =
        open != nullptr ? open->recorderStatus().trigger : session::CaptureTrigger{};
    m_query->setObjectName("query");
    m_query->setText(q(trigger.query));
    m_query->setPlaceholderText(QStringLiteral("count(role == leader) == 0"));
    for (const auto& [box, time] :
         {std::pair(m_before, trigger.before), std::pair(m_after, trigger.after)}) {
        box->setRange(0, 3600);
        box->setValue(static_cast<int>(time / std::chrono::seconds(1)));
    }
    auto* part = new QWidget(this);
    auto* form = new QFormLayout(part);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(tr("Keep &when"), m_query);
    form->addRow(tr("Seconds &before"), m_before);
    form->addRow(tr("Seconds &after"), m_after);
    auto* set = new QPushButton(tr("&Set the trigger"), part);
    set->setObjectName("set");
    set->setDefault(true);
    auto* now = new QPushButton(tr("&Keep now"), part);
    connect(set, &QPushButton::clicked, this, &RecorderDialog::setTrigger);
    connect(now, &QPushButton::clicked, this, [this] {
        setTrigger();
        if (auto* watch = watchOf(m_run)) {
            watch->captureAround(trace::newestEvent, "the user asked for it");
        }
    });
    auto* row = new QHBoxLayout;
    row->addStretch(1);
    row->addWidget(set);
    row->addWidget(now);
    form->addRow(row);
    return part;
}

void RecorderDialog::setTrigger()
{
    if (auto* watch = watchOf(m_run)) {
        const auto done = watch->setTrigger({m_query->text().trimmed().toStdString(),
                                             std::chrono::seconds(m_before->value()),
                                             std::chrono::seconds(m_after->value())});
        m_error.clear();
        common::run::setFieldError(*m_query,
                                   done ? QString() : common::run::errorText(done.error()));
        refresh();
    }
}

void RecorderDialog::refresh()
{
    const auto* watch = watchOf(m_run);
    const auto status = watch != nullptr ? watch->recorderStatus() : session::RecorderStatus{};
    const auto protocol = m_run.trace() ? m_run.trace()->about().card.id : std::string();
    m_trigger->setEnabled(watch != nullptr);
    m_status->setText(
        !m_error.isEmpty()            ? m_error
            : watch == nullptr        ? tr("Connect to real nodes to set a trigger.")
            : !status.problem.empty() ? common::run::errorMessage(fail(status.problem), protocol)
            : !status.captureReason.empty()
            ? tr("Keeping the events around: %1").arg(captureReasonText(status, protocol))
            : status.trigger.query.empty()
            ? tr("Events are kept when a check fails.")
            : tr("Events are kept when a check fails, or when this query holds: %1")
                  .arg(q(status.trigger.query)));
    const auto* entry = selectedEntry();
    m_open->setEnabled(entry != nullptr);
    m_remove->setEnabled(entry != nullptr && entry->kind != FlightRecordingFile::Kind::Growing);
}

void RecorderDialog::showFiles()
{
    const auto before =
        selectedEntry() != nullptr ? selectedEntry()->path : std::filesystem::path();
    m_entries = session::listFlightRecordings(m_folder);
    const std::array kinds{tr("Segment of a run"), tr("Being recorded"),
                           tr("Last segment before a crash"), tr("Kept around a trigger")};
    int row = 0;
    QTreeWidgetItem* current = nullptr;
    for (const auto& entry : m_entries) {
        auto* item = row < m_files->topLevelItemCount() ? m_files->topLevelItem(row)
                                                        : new QTreeWidgetItem(m_files);
        item->setText(0, writtenAt(entry));
        item->setText(1, q(entry.cluster));
        item->setText(2, locale().formattedDataSize(static_cast<qint64>(entry.bytes), 1));
        item->setText(3, kinds.at(static_cast<std::size_t>(entry.kind)));
        current = row++ == 0 || entry.path == before ? item : current;
    }
    while (m_files->topLevelItemCount() > row) {
        delete m_files->takeTopLevelItem(row);
    }
    if (current != m_files->currentItem()) {
        m_files->setCurrentItem(current);
    }
    refresh();
}

const FlightRecordingFile* RecorderDialog::selectedEntry() const
{
    const auto row = static_cast<std::size_t>(m_files->currentIndex().row());
    return row < m_entries.size() ? &m_entries[row] : nullptr;
}

void RecorderDialog::openChosen()
{
    if (const auto* entry = selectedEntry()) {
        emit openRequested(q(entry->path.string()));
        close();
    }
}

void RecorderDialog::removeChosen()
{
    if (selectedEntry() == nullptr) {
        return;
    }
    const auto entry = *selectedEntry();
    if (QMessageBox::question(this, windowTitle(),
                              tr("Delete the recording that ends at %1?").arg(writtenAt(entry)))
        == QMessageBox::Yes) {
        const auto removed = session::removeFlightRecording(entry);
        m_error = removed ? QString() : common::run::errorText(removed.error());
        showFiles();
    }
}

} // namespace lightcone::dialogs::connect
