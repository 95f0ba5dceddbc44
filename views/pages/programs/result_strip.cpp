#include "views/pages/programs/result_strip.h"

#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"

#include <QVBoxLayout>

#include <utility>

namespace lightcone::pages::programs {

ResultStrip::ResultStrip(const common::theme::Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_title(new QLabel(this))
    , m_status(new QLabel(this))
{
    setObjectName(QStringLiteral("result"));
    setProperty("kind", "header");
    setAccessibleName(tr("Result"));
    m_title->setProperty("kind", "title");
    m_status->setProperty("kind", "muted");
    m_status->setObjectName(QStringLiteral("resultNews"));
    m_status->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* head = new QHBoxLayout;
    head->setSpacing(common::theme::Space::medium);
    for (auto* label : {m_title, m_status}) {
        label->setTextFormat(Qt::PlainText);
        head->addWidget(label, label == m_status ? 1 : 0);
    }
    m_targets->setSpacing(common::theme::Space::small);
    auto* words = new QVBoxLayout;
    words->setSpacing(common::theme::Space::tight);
    words->addLayout(head);
    words->addLayout(m_targets);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(common::theme::Space::wide, 6, common::theme::Space::medium, 6);
    row->addLayout(words, 1);
    row->addLayout(m_offers);
    setSizePolicy(QSizePolicy::Ignored,
                  QSizePolicy::Fixed); // many targets must not widen the window
    connect(&theme, &common::theme::Theme::changed, this, &ResultStrip::showContent);
}

void ResultStrip::setContent(Content content)
{
    // More than two targets fill their line, so the metrics move into the status text.
    if (content.targets.size() > 2) {
        for (const auto& each : std::exchange(content.metrics, {})) {
            content.statusText +=
                QStringLiteral("  ·  ") + common::run::ProtocolTranslations::text("program", each);
        }
    }
    m_title->setText(content.title);
    m_status->setText(content.statusText);
    m_status->setToolTip(plainTooltip(content.statusText));
    const bool same = content.targets == m_content.targets && content.metrics == m_content.metrics
        && content.actions == m_content.actions;
    m_content = std::move(content);
    if (!same) {
        showContent();
    }
}

QWidget* ResultStrip::makeChip(const real::programs::TargetOutcome& target)
{
    using Is = real::programs::TargetOutcome::Status;
    using render::ColorRole;
    const auto color = target.status == Is::Met ? ColorRole::Good
        : target.status == Is::Missed           ? ColorRole::Bad
                                                : ColorRole::Muted;
    const auto mark = target.status == Is::Met ? QStringLiteral("✓ ")
        : target.status == Is::Missed          ? QStringLiteral("✗ ")
        : target.status == Is::Measured        ? QString()
                                               : QStringLiteral("○ ");
    auto text = common::run::ProtocolTranslations::text(
        "program", real::programs::targetDisplayText(target.target));
    const auto measured = common::run::ProtocolTranslations::text("program", target.measured);
    if (!target.violatedRule.empty()) {
        text =
            common::run::ProtocolTranslations::text("program", "violated: " + target.violatedRule);
    } else if (target.status != Is::Open && !target.isExtra) {
        text = tr("%1: %2").arg(text, measured);
    }
    auto* chip = new QPushButton(escapeMnemonics(mark + text), this);
    chip->setObjectName(QStringLiteral("target"));
    if (target.isExtra && target.status != Is::Open) {
        chip->setToolTip(plainTooltip(measured));
        chip->setAccessibleDescription(measured);
    }
    chip->setAccessibleName(target.status == Is::Met          ? tr("Met: %1").arg(text)
                                : target.status == Is::Missed ? tr("Missed: %1").arg(text)
                                                              : text);
    chip->setStyleSheet(
        QStringLiteral("QPushButton { color: %1; border: 1px solid %1; border-radius: 9px; "
                       "background: transparent; padding: 1px 9px; min-height: 16px; } "
                       "QPushButton:focus { border-color: %2; }")
            .arg(m_theme.colorOf(color).name(), m_theme.colorOf(ColorRole::Cursor).name()));
    connect(chip, &QPushButton::clicked, this, [this, event = target.event] {
        if (event) {
            emit eventRequested(event);
        }
    });
    return chip;
}

void ResultStrip::showContent()
{
    for (auto* row : {m_targets, m_offers}) {
        while (auto* item = row->takeAt(0)) {
            item->widget()->hide();
            item->widget()->setObjectName({});
            item->widget()->deleteLater(); // it may be the button that was clicked
            delete item;
        }
    }
    for (const auto& target : m_content.targets) {
        m_targets->addWidget(makeChip(target));
    }
    if (!m_content.metrics.empty()) {
        QStringList figures;
        for (const auto& each : m_content.metrics) {
            figures << common::run::ProtocolTranslations::text("program", each);
        }
        auto* label = new QLabel(figures.join(QStringLiteral("  ·  ")), this);
        label->setObjectName(QStringLiteral("figures"));
        label->setTextFormat(Qt::PlainText);
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        label->setToolTip(
            plainTooltip(figures.join(QLatin1Char('\n')) + QStringLiteral("\n\n")
                         + tr("Only messages between nodes are counted. A value's stable "
                              "latency is the time until every read includes it. "
                              "Availability is the share of requests that succeeded.")));
        m_targets->addWidget(label, 1);
    }
    m_targets->setAlignment(m_content.metrics.empty() ? Qt::AlignLeft : Qt::Alignment());
    for (const auto& [text, action] : m_content.actions) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(QStringLiteral("offer"));
        connect(button, &QPushButton::clicked, action, &QAction::trigger, Qt::QueuedConnection);
        m_offers->addWidget(button);
    }
}

} // namespace lightcone::pages::programs
